/** The last part of a path. Browsers have no `node:path`. */
export const fileName = (path: string): string => path.slice(path.search(/[^\\/]*$/))
