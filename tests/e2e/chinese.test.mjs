// The Chinese pages, one by one.

import { holdsForEvery } from './all-pages.mjs';
import { current } from './site.mjs';

holdsForEvery(current().filter((path) => path.startsWith('zh/')));
