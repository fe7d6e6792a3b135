/** What a hand-over does with issuers, whom the seats must confirm as arbiters, and what stays with the admin. */
import { fieldName, listCredentials, listIssuers } from '@nexus/governance/credentials'
import { listAccredited } from '@nexus/governance/grievance/accredited'
import { type IssuerChanges, planIssuers } from '@nexus/governance/powers/issuers'
import { type KeyId, keys } from '@nexus/governance/powers/keys'
import type { Address } from 'viem'
import { type Holding, listOver, readKeyHolders, toIssuerHolding } from './key-holders.ts'
import type { DeployedNetwork } from './network.ts'
import type { SeatsFile } from './seats.ts'
import { canRemovedIssuerRevoke } from './weaknesses.ts'

interface Succession {
  admin: Address
  /** Left out where its address does not matter. */
  safe?: Address
  seats: Pick<SeatsFile, 'seats' | 'arbiterIssuers'>
  /** The powers have moved, so no issuer changes any more. */
  isDone?: boolean
  /** What the admin gets before the hand-over, and the chain does not show yet. */
  planned?: readonly Holding[]
}

/** The hand-over changes who has these. */
const MOVING: readonly KeyId[] = ['admin', 'seat', 'owner', 'arbiterIssuer', 'inspectorIssuer', 'otherIssuer']

/** @throws if a key cannot be read: the plan must not say "nothing" then */
export async function readSuccession(network: DeployedNetwork, succession: Succession) {
  const { admin, safe, seats, isDone, planned = [] } = succession
  const issuers: IssuerChanges =
    isDone && network.manifest.rails
      ? { ending: [], starting: [], staying: await listIssuers(network) }
      : await planIssuers(network, {
          ofArbiters: [safe ?? [], seats.arbiterIssuers ?? []].flat(),
          formerHolders: [admin],
        })
  const { holdings, unread } = await readKeyHolders(network)
  for (const error of unread.values()) throw error
  const kept = [
    ...holdings.filter(({ key }) => !MOVING.includes(key)),
    ...issuers.staying.map(({ issuer, field }) => toIssuerHolding(issuer, fieldName(field))),
    ...(await readRevocable(network, issuers)),
    ...planned,
  ]
  return { issuers, arbiters: await listAccredited(network), left: describeKept(admin, seats, kept) }
}

/** The credentials that issuers can still revoke once they are removed. */
async function readRevocable(network: DeployedNetwork, { ending }: IssuerChanges): Promise<Holding[]> {
  if (ending.length === 0 || !(await canRemovedIssuerRevoke(network))) return []
  return (await listCredentials(network))
    .filter(
      one => one.state === 'valid' && ending.some(({ issuer, field }) => issuer === one.issuer && field === one.field),
    )
    .map(({ issuer, id }) => ({ key: 'formerIssuer', account: issuer, over: `credential ${id}` }))
}

/** One line for each kind of key that the admin has after the hand-over: over what, why, and the worst that it can do. */
export function describeKept(
  admin: Address,
  { seats, arbiterIssuers = [] }: Succession['seats'],
  holdings: readonly Holding[],
): string[] {
  const given = [
    ...seats.flatMap(({ owner }, n): Holding[] =>
      owner === admin ? [{ key: 'seat', account: admin, over: `seat ${n}` }] : [],
    ),
    ...arbiterIssuers.map(issuer => toIssuerHolding(issuer, 'arbitration')),
  ]
  const own = [...holdings, ...given].filter(({ account }) => account === admin)
  const distinct = new Map(own.map(one => [`${one.key} ${one.over}`, one])).values()
  return [...Map.groupBy(distinct, ({ key }) => key)].map(([key, all]) => {
    const { name, term, worst } = keys[key]
    return `${name} (${listOver(all)}). ${term}. At worst: ${worst}`
  })
}
