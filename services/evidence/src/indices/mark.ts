/** What the words of a pin say without being parsed. Every checker of packs loads this, so it imports nothing. */
export const MARK = '; index chain='
const MIN_EQL = /; member=[^;]* minEql=([1-4])/g

interface Edition {
  datasetVersion: string
}

/** Whether a feed claims to be an index over rails. `readIndexPin` checks the claim. */
export const isIndexFeed = ({ datasetVersion }: Edition): boolean => datasetVersion.includes(MARK)

/** The lowest level that an index accepts of a member, which is the highest that it can have itself. 4 for any other feed. */
export const findMemberLevel = ({ datasetVersion }: Edition): number =>
  Math.min(4, ...[...datasetVersion.matchAll(MIN_EQL)].map(([, level]) => Number(level)))

/** Void packs move a period's deadline by at most a dispute, its extension and the time to sign again. Covers wait so long too. */
export const MAX_EXTENSION_DAYS = 42
