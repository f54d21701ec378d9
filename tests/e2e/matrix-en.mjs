// The optional suite `matrix`: every English page in every theme and width.

import { testMatrix } from './all-pages.mjs';

testMatrix('en');
