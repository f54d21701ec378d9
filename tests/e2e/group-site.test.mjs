// Runs the tests of the site as a whole, of every world, and of the harness in one process, with one browser and one server.

import './arrival.test.mjs';
import './harness.test.mjs';
import './home.test.mjs';
import './navigation.test.mjs';
import './no-js.test.mjs';
import './pages.test.mjs';
import './pictures.test.mjs';
import './print.test.mjs';
import './search.test.mjs';
import './theme-language.test.mjs';
import './worlds.test.mjs';
