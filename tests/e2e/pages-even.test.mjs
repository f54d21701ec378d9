// The checks of all-pages.mjs, on the pages with an even index.

import { testHalfOfPages } from './all-pages.mjs';

testHalfOfPages(0);
