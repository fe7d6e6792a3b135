/** The protections that a network file lacks. A new network is refused for them, and the doctor names those of an applied one. */
import { isPractice } from './addresses.ts'
import { listControlled } from './safes/safe.ts'
import { countDisputeBonds, countFeeds, listOwnOperators, type NetworkFile } from './schema.ts'
import { needsNode } from './systems.ts'

export interface Lack {
  check: 'alerts' | 'backup' | 'disputes' | 'officers'
  found: string
  remedy: string
}

function listNodeLacks(file: NetworkFile): Lack[] {
  if (isPractice(file) || !needsNode(file)) return []
  const fields = [
    ['alerts', 'nobody is told of alarms', 'operate'],
    ['backup', 'the node makes no backups, so its keys, book and evidence are on one disk', 'backup'],
  ] as const
  // The chart has no backups of its own.
  return fields
    .filter(([field]) => !file[field] && !file.declines?.includes(field) && (field !== 'backup' || file.run !== 'helm'))
    .map(([check, found, page]) => ({
      check,
      found,
      remedy: `add "${check}" (docs/how-to/${page}.md), or list "${check}" under "declines"`,
    }))
}

function listDisputeLacks(file: NetworkFile): Lack[] {
  const [bonds, feeds] = [countDisputeBonds(file), countFeeds(file)]
  if (bonds >= feeds || listOwnOperators(file).length === 0) return []
  const found = `funding.disputes is ${bonds}, and the network has ${feeds} feed${feeds === 1 ? '' : 's'}. An operator that cannot pay for a dispute holds the whole committee, and all feeds then stop for up to 14 days`
  return [{ check: 'disputes', found, remedy: 'remove funding.disputes, and apply funds one dispute for each feed' }]
}

/** Every recoverable Safe counts as an officer's, because the file can name its officers later. */
function listOfficerLacks({ admin, safes = {} }: NetworkFile): Lack[] {
  const owners = new Map(Object.values(safes).flatMap(safe => (safe.address ? [[safe.address, safe] as const] : [])))
  const controlled = listControlled(owners, admin)
  return Object.entries(safes)
    .filter(([, { address, recoverable }]) => recoverable && address && address !== admin && controlled.has(address))
    .map(([name]) => ({
      check: 'officers',
      found: `the admin can sign alone for the officer's Safe "${name}"`,
      remedy: `take the admin out of safes.${name}.owners (docs/how-to/keys.md)`,
    }))
}

export const listLacks = (file: NetworkFile): Lack[] => [
  ...listNodeLacks(file),
  ...listDisputeLacks(file),
  ...listOfficerLacks(file),
]
