/** The folders that a release's users kept. `programme` has all five systems, `ledger` has no chain, and each other is a network for one job. */
export type Part = 'programme' | 'round' | 'feed' | 'storm' | 'index' | 'ledger'

export const archiveOf = (part: Part): string => `${part}.zip.zst`
export const factsOf = (part: Part): string => `${part}.json`
