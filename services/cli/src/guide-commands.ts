/** The help shows these commands first. `npm run commands` writes this file from the pages of the guide. */
export const guideCommands: readonly string[] = []
