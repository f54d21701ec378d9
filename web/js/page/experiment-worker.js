// Runs the page's own program in a worker, for an experiment or a notebook's check. The worker gets the modules that the page
// has compiled, so it downloads none of them again. `lesson_page::experiment` has both ends of the conversation.
//
// The build puts this file before every script that needs a document.

/** @typedef {{ href: string, integrity: string, part?: string }} PartFile `part` names an optional part. */

/** @type {Map<string, WebAssembly.Module>} */
let compiledParts = new Map();
/** In a worker, the files that it may load. @type {PartFile[]} */
let workerFiles = [];
let servingPart = '';

/** @type {(file: PartFile, download: (href: string, integrity: string) => Promise<WebAssembly.Module>) => Promise<WebAssembly.Module>} */
export async function compiledPart({ href, integrity }, download) {
  const part = compiledParts.get(href) ?? await download(href, integrity);
  compiledParts.set(href, part);
  return part;
}

/** The file of an optional part, unless it was loaded at the start. @param {string} name */
export const optionalFile = (name) => (self.document
  ? document.querySelector(`link[rel=optional-part][data-part=${name}]`)
  : workerFiles.find((file) => file.part === name));

/** In a worker, the world that it runs. */
export const workerWorld = () => (self.document ? undefined : self.name);

/** In a worker, the optional part that serves the page. */
export const workerPart = () => servingPart;

/** @type {(world: string, program: WebAssembly.Module, part: string) => Worker} */
export function startExperimentWorker(world, program, part) {
  const linksOf = (/** @type {string} */ selector) => [.../** @type {NodeListOf<HTMLLinkElement>} */ (document.querySelectorAll(selector))];
  const ofOther = linksOf(`link[rel=world-part][data-world=${world}]`);
  // The last of these is the page's own world.
  const main = linksOf('link[rel=part]:not([data-part])').slice(0, ofOther.length ? -1 : undefined);
  const links = [...main, ...ofOther, ...linksOf('link[rel=part][data-part], link[rel=optional-part]')];
  const files = links.map(({ href, integrity, dataset }) => ({ href, integrity, part: dataset.part }));
  const worker = new Worker(import.meta.url, { type: 'module', name: world });
  worker.postMessage({ program, files, part, compiled: compiledParts });
  return worker;
}

/** In a worker, waits for the page's program. Gives that, and the files that it starts with. */
export async function receiveProgram() {
  const { data } = await new Promise((received) => addEventListener('message', received, { once: true }));
  [compiledParts, workerFiles, servingPart] = [data.compiled, data.files, data.part];
  return { program: data.program, files: workerFiles.filter((file) => !file.part) };
}
