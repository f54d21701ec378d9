// The optional suite `matrix`: every Chinese page in every theme and width.

import { testMatrix } from './all-pages.mjs';

testMatrix('zh');
