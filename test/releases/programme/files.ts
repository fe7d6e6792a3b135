/** The folders that a release's user kept. `programme` has all five systems; `round` and `feed` are networks of one system each. */
export type Part = 'programme' | 'round' | 'feed'

export const archiveOf = (part: Part): string => `${part}.zip.zst`
export const factsOf = (part: Part): string => `${part}.json`
