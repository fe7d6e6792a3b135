/** Who runs a network and who holds power in it, at one block. It needs no archive node. */

import type { Readable } from '@nexus/actions/reading'
import { listGenerations } from '@nexus/chain/generations'
import { readEvents } from '@nexus/runtime/events/read'
import { type Card, selectCards } from '@nexus/runtime/network/card'
import { type Address, parseAbi } from 'viem'
import { describeOperators, foldName, type Statement } from './operators.ts'

/** Pages load this file, and need nothing else of these large ABIs. */
const committeeAbi = parseAbi([
  'event ConfigurationAnnounced(uint32 indexed configVersion, uint40 activeFrom, uint8 quorum, address keys, address[] operators, bytes32[] pqKeyHashes)',
])
const rolesAbi = parseAbi([
  'event RoleGranted(uint64 indexed roleId, address indexed account, uint32 delay, uint48 since, bool newMember)',
  'event RoleRevoked(uint64 indexed roleId, address indexed account)',
])
const seatsAbi = parseAbi([
  'event SeatGranted(uint8 indexed seatId, address indexed owner, uint32 indexed epoch, bytes signer, uint40 termEndsAt)',
  'event SeatVacated(uint8 indexed seatId, address indexed owner)',
])
const arbitersAbi = parseAbi(['function countAt(uint256 timestamp) view returns (uint256)'])

const [ADMIN, ADJUDICATOR, RULING] = [0n, 3n, 11n]

type Range = { fromBlock: bigint; toBlock: bigint; strict: true }

export interface Control {
  committee: { size: number; quorum: number }
  /** Verified, of the committee in force. */
  cards: Card[]
  /** They can give every role. The seats' Safe is not among them. */
  admins: Address[]
  /** Empty unless their Safe is an admin. */
  seats: Address[]
  /** Other accounts that can rule on disputes. */
  judges: Address[]
  arbiters: number
}

export async function readCommittee({ client, manifest }: Readable, range: Range, timestamp: bigint) {
  const events = await readEvents(client, { ...range, address: manifest.registry, abi: committeeAbi })
  // The last announcement of a version counts.
  const versions = new Map(events.map(({ args }) => [args.configVersion, args]))
  return [...versions.values()].filter(({ activeFrom }) => activeFrom <= timestamp).pop()
}

async function readRoles({ client, manifest }: Readable, range: Range): Promise<(roleId: bigint) => Address[]> {
  const events = await readEvents(client, { ...range, address: manifest.accessManager, abi: rolesAbi })
  const latest = [...new Map(events.map(event => [`${event.args.roleId} ${event.args.account}`, event])).values()]
  return roleId =>
    latest.flatMap(({ eventName, args }) => (eventName === 'RoleGranted' && args.roleId === roleId ? args.account : []))
}

async function readSeats({ client }: Readable, range: Range, address: Address): Promise<Address[]> {
  const events = await readEvents(client, { ...range, address, abi: seatsAbi })
  const latest = [...new Map(events.map(event => [event.args.seatId, event])).values()]
  return latest.flatMap(({ eventName, args }) => (eventName === 'SeatGranted' ? args.owner : []))
}

/** @param published the content of `operators.json`, which is not trusted */
export async function readControl(
  chain: Readable,
  { number, timestamp }: { number: bigint; timestamp: bigint },
  published: unknown,
): Promise<Control> {
  const { client, manifest } = chain
  const { governance, grievance, deployedAtBlock } = manifest
  if (number < deployedAtBlock)
    return { committee: { size: 0, quorum: 0 }, cards: [], admins: [], seats: [], judges: [], arbiters: 0 }
  const range: Range = { fromBlock: BigInt(deployedAtBlock), toBlock: number, strict: true }
  const countAt = { abi: arbitersAbi, functionName: 'countAt', args: [timestamp - 1n] } as const
  const [committee, holders, arbiters] = await Promise.all([
    readCommittee(chain, range, timestamp),
    readRoles(chain, range),
    grievance ? client.readContract({ ...countAt, address: grievance.register }) : 0n,
  ])
  const { operators = [], quorum = 0 } = committee ?? {}
  const isSafe = (account: Address) => account.toLowerCase() === governance?.safe.toLowerCase()
  const own = listGenerations(manifest).flatMap(one => [one.contracts?.['EvidenceHearings'], one.grievance?.orders])
  const named = [...holders(ADMIN), ...own].map(one => one?.toLowerCase())
  const judges = new Set([...holders(ADJUDICATOR), ...holders(RULING)])
  return {
    committee: { size: operators.length, quorum },
    cards: [...(await selectCards(published, manifest, operators)).values()],
    admins: holders(ADMIN).filter(one => !isSafe(one)),
    seats: governance && holders(ADMIN).some(isSafe) ? await readSeats(chain, range, governance.nvm) : [],
    judges: [...judges].filter(one => !named.includes(one.toLowerCase())),
    arbiters: Number(arbiters),
  }
}

/** @param names what a site calls accounts, by address in lower case */
export function describeControl(
  control: Control,
  names: Readonly<Record<string, string>> = {},
  hasOracle = true,
): Statement[] {
  const { committee, cards, admins, seats, judges, arbiters } = control
  const findName = (account: Address) => names[account.toLowerCase()]
  const label = (account: Address) => (findName(account) ? `${findName(account)} (${account})` : account)
  const hasEvidence = hasOracle || committee.size > 0
  const variant = hasEvidence ? '' : '-alone'
  const statements = hasEvidence ? describeOperators(committee, cards) : []
  for (const admin of admins) statements.push({ key: `control.admin${variant}`, values: { account: label(admin) } })
  if (seats.length > 0)
    statements.push({ key: `control.seats${variant}`, values: { accounts: seats.map(label).join(', ') } })
  for (const judge of hasEvidence ? judges : [])
    statements.push({ key: 'control.judge', values: { account: label(judge) } })
  for (const name of new Set([...seats, ...judges].map(findName)))
    if (name && cards.some(({ organisation }) => foldName(organisation) === foldName(name)))
      statements.push({ key: 'control.own-judge', values: { name } })
  if (hasEvidence)
    statements.push(
      arbiters === 0 ? { key: 'control.no-arbiters' } : { key: 'control.arbiters', values: { count: arbiters } },
    )
  if ([...admins, ...seats, ...judges].some(findName)) statements.push({ key: 'control.site-names' })
  return statements
}
