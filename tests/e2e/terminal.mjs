// Reads a playground's terminal.

export const commands = (page) => page.locator('.terminal .command').allInnerTexts();

// Waits for the optional part that a command has asked for, if any.
export const partLoaded = (page) => page.getByText(/Loading the code for this command|正在载入这条命令/).waitFor({ state: 'detached' });
