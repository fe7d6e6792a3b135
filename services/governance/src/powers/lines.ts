/** The table of powers by function: who may call each one, and the worst that this caller can do to somebody else. */
import { contractDoors, type Key, type KeyId, keys, listFunctions, type Victim } from './keys.ts'
import { openUses } from './open-functions.ts'
import { type Role, roles } from './roles.ts'

/** One kind of caller of one function. */
export interface Line {
  /** Such as `CoverPools.buy`. Overloads share a title. */
  title: string
  /** A `vote` is the Safe or a rail's timelock. `nobody` can call what always reverts. */
  caller: 'anybody' | 'key' | 'vote' | 'contract' | 'nobody'
  key?: KeyId
  /** The caller, in words. */
  who: string
  worst: string
  /** The stated power: who can end with less by this call, or what can fail. Any other loss is a fault. */
  harms: readonly Victim[]
}

/** These contracts stand in the place of another one, and the lines use its name. */
const PLACES: Record<string, string> = {
  WindowRegistry: 'EvidenceRegistry',
  TimedPanels: 'GrievancePanels',
  OperatorBonds: 'EvidenceBonds',
}

/** Returns the title under which a function is listed. Each `setAuthority` is reached only through `updateAuthority`. */
export const listedTitle = (title: string): string =>
  title.endsWith('.setAuthority')
    ? 'AccessManager.updateAuthority'
    : title.replace(/^\w+/, name => PLACES[name] ?? name)

function linesOfKey([id, key]: [string, Key]): Line[] {
  const harmful = key.harms ? listFunctions(key.harms) : []
  return [...new Set([...listFunctions(key), ...harmful])].map(title => ({
    title,
    // After the hand-over, only the Safe is the admin.
    ...(id === 'admin' ? { caller: 'vote' } : { caller: 'key', key: id as KeyId }), // an entry of `keys`
    who: key.name,
    worst: key.worst,
    harms: key.harms && harmful.includes(title) ? key.harms.victims : [],
  }))
}

const linesOfRole = ({ name, may, functions, heldBy, handedTo }: Role): Line[] =>
  Object.entries(functions).flatMap(([contract, signatures]) =>
    signatures.map(signature => ({
      title: listedTitle(`${contract}.${signature.replace(/\(.*/, '')}`),
      caller: heldBy || handedTo ? 'contract' : 'vote',
      who: `the role ${name}`,
      worst: may,
      harms: [],
    })),
  )

export const lines: readonly Line[] = [
  ...openUses.flatMap(({ worst, functions = {}, withCaller = {}, victims = [] }) =>
    [functions, withCaller]
      .flatMap(functions => listFunctions({ functions }))
      .map((title): Line => ({ title, caller: 'anybody', who: 'anybody', worst, harms: victims })),
  ),
  ...Object.entries<Key>(keys).flatMap(linesOfKey),
  ...roles.flatMap(linesOfRole),
  ...contractDoors.flatMap(door =>
    listFunctions(door).map(title => ({ title, caller: door.caller, who: door.name, worst: door.worst, harms: [] })),
  ),
]

const byTitle = Map.groupBy(lines, ({ title }) => title)

/** Returns a function's lines, one for each kind of caller. */
export const linesOf = (title: string): Line[] => byTitle.get(listedTitle(title)) ?? []

/** Lists whom a party with these keys may harm by a function. A stranger has none. */
export const mayHarm = (title: string, held: readonly KeyId[]): Victim[] =>
  linesOf(title)
    .filter(({ caller, key }) => caller === 'anybody' || (key !== undefined && held.includes(key)))
    .flatMap(({ harms }) => harms)
