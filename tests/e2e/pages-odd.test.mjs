// The checks of all-pages.mjs, on the pages with an odd index.

import { testHalfOfPages } from './all-pages.mjs';

testHalfOfPages(1);
