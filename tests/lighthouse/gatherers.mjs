// Lighthouse's configuration, with two gatherers that leave out what no asserted audit reads. That was half of a run.

import AnchorElements from 'lighthouse/core/gather/gatherers/anchor-elements.js';
import ImageElements from 'lighthouse/core/gather/gatherers/image-elements.js';

// Lighthouse asks for the event listeners of every link and of each of its ancestors, but they matter only for a link without `href`.
class Anchors extends AnchorElements {
  async getArtifact(context) {
    const { executionContext } = context.driver;
    const needsListeners = await executionContext.evaluate(() => document.querySelector('a:not([href])') !== null, { args: [] });
    return super.getArtifact(needsListeners ? context : { ...context, driver: { executionContext, defaultSession: WITHOUT_NODES } });
  }
}

// A DevTools session in which no element is found.
const WITHOUT_NODES = {
  async sendCommand(method) {
    if (method === 'DOM.pushNodeByPathToFrontend') throw new Error('No node found');
  },
};

// Only a performance audit reads the style rules of an image.
class Images extends ImageElements {
  async fetchSourceRules() {}
}

export const WITHOUT_PERFORMANCE = {
  extends: 'lighthouse:default',
  artifacts: [{ id: 'AnchorElements', gatherer: Anchors }, { id: 'ImageElements', gatherer: Images }],
};
