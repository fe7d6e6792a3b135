/** Reads from a chain who has each key of the table of powers. */

import { readPosting } from '@nexus/actions/posting'
import { withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { attestationGateAbi } from '@nexus/chain/abi/AttestationGate'
import { componentRegistryAbi } from '@nexus/chain/abi/ComponentRegistry'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { deviceRegistryAbi } from '@nexus/chain/abi/DeviceRegistry'
import { facilitiesAbi } from '@nexus/chain/abi/Facilities'
import { feedFeesAbi } from '@nexus/chain/abi/FeedFees'
import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { residentRegisterAbi } from '@nexus/chain/abi/ResidentRegister'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { hasSystem } from '@nexus/chain/systems'
import { getUnderwrittenPools } from '@nexus/cover/legacy/pool/underwritten'
import { poolIdOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { defaultGate } from '@nexus/funding/chain/network'
import { contractsOf } from '@nexus/governance/contracts'
import { fieldName, listCredentials, listIssuers } from '@nexus/governance/credentials'
import { readSeatsWithStandIns } from '@nexus/governance/lost-seats'
import type { KeyId } from '@nexus/governance/powers/keys'
import { holdersOf } from '@nexus/governance/powers/powers'
import { roleName } from '@nexus/governance/powers/roles'
import { listRails } from '@nexus/governance/rail/list'
import { safeAbi } from '@nexus/governance/safe'
import { readEvents } from '@nexus/runtime/events/read'
import { bondStates, currentCommittees } from '@nexus/staking/committee/committees'
import { requireBonds } from '@nexus/staking/operator-bonds/terms'
import { type Address, getAddress, type PublicClient, zeroAddress } from 'viem'
import type { DeployedNetwork } from './network.ts'
import { canRemovedIssuerRevoke } from './weaknesses.ts'

export interface Holding {
  key: KeyId
  account: Address
  /** What the power is over, such as a pool. */
  over: string
}

/** The chain has no list of these, or they have power over nobody else. */
export const unlistedKeys = [
  'officer',
  'resident',
  'member',
  'party',
  'holder',
  'trusted',
  'tokenIssuer',
  'mailbox',
] as const
type ListedKey = Exclude<KeyId, (typeof unlistedKeys)[number]>
type Reader = (network: DeployedNetwork) => Promise<Holding[]>

const SHOWN = 6

/** What some holdings are over, in a line. */
export function listOver(holdings: readonly Holding[]): string {
  const shown = holdings
    .slice(0, SHOWN)
    .map(({ over }) => over)
    .join(', ')
  return holdings.length > SHOWN ? `${shown} and ${holdings.length - SHOWN} more` : shown
}

const hold = (key: KeyId, account: Address, over: string): Holding => ({ key, account: getAddress(account), over })
const since = ({ manifest }: DeployedNetwork) =>
  ({ fromBlock: BigInt(manifest.deployedAtBlock), strict: true }) as const
const readNow = async ({ client }: DeployedNetwork) => Number((await client.getBlock()).timestamp)

/** Strangers can open any number of pools, so the requests go in batches. */
async function readAll<Item>(items: Iterable<Item>, read: (item: Item) => Promise<Holding[]>): Promise<Holding[]> {
  const [all, found] = [[...items], [] as Holding[]]
  for (let from = 0; from < all.length; from += 20)
    found.push(...(await Promise.all(all.slice(from, from + 20).map(read))).flat())
  return found
}

const readRoles: Reader = async ({ client, manifest }) => {
  const holders = await holdersOf(client as PublicClient, manifest.accessManager, BigInt(manifest.deployedAtBlock))
  const contracts = new Set(contractsOf(manifest).map(({ address }) => getAddress(address)))
  return [...holders].flatMap(([role, accounts]) =>
    accounts.filter(account => !contracts.has(account)).map(account => hold('admin', account, roleName(role))),
  )
}

const readSeats: Reader = async network => {
  const address = network.manifest.governance?.safe
  if (!address) return []
  const owners = await network.client.readContract({ address, abi: safeAbi, functionName: 'getOwners' })
  return [
    ...(await readSeatsWithStandIns(network)).flatMap(({ seatId, owner, key, standIn }) => [
      hold('seat', owner, `seat ${seatId}`),
      ...(key.kind === 'verifier' ? [] : [hold('seat', key.address, `seat ${seatId}`)]),
      ...(standIn ? [hold('standIn', standIn, `seat ${seatId}`)] : []),
    ]),
    ...owners.map(owner => hold('owner', owner, 'the Safe')),
  ]
}

const readOperators: Reader = async network =>
  (hasSystem(network.manifest, 'oracle') ? await currentCommittees(network) : []).flatMap(
    ({ configVersion, members }) =>
      members.map(({ operator }) => hold('operator', operator, `committee ${configVersion}`)),
  )

const readPayers: Reader = async network => {
  if (!network.manifest.operatorBonds) return []
  const bonds = requireBonds(network)
  const posted = await readEvents(network.client, { ...bonds, ...since(network), eventName: 'BondPosted' })
  return readAll(posted, async ({ args: { committeeId, operator } }) => {
    const args = [committeeId, operator] as const
    const { state, payer } = await network.client.readContract({ ...bonds, functionName: 'bondOf', args })
    return bondStates[state] === 'posted' ? [hold('bondPayer', payer, `the bond of ${operator}`)] : []
  })
}

const issuerKeys: Readonly<Record<string, KeyId>> = { arbitration: 'arbiterIssuer', instruments: 'inspectorIssuer' }
const credentialKeys: Readonly<Record<string, KeyId>> = { arbitration: 'arbiter', instruments: 'inspector' }

export const toIssuerHolding = (issuer: Address, field: string): Holding =>
  hold(issuerKeys[field] ?? 'otherIssuer', issuer, `the field ${field}`)

const readCredentials: Reader = async network => {
  if (!network.manifest.rails) return []
  const issuers = await listIssuers(network)
  const valid = (await listCredentials(network)).filter(({ state }) => state === 'valid')
  const orphans = valid.filter(
    one => !issuers.some(({ issuer, field }) => issuer === one.issuer && field === one.field),
  )
  const revocable = orphans.length > 0 && (await canRemovedIssuerRevoke(network)) ? orphans : []
  return [
    ...issuers.map(({ issuer, field }) => toIssuerHolding(issuer, fieldName(field))),
    ...revocable.map(({ issuer, id }) => hold('formerIssuer', issuer, `credential ${id}`)),
    ...valid.flatMap(({ field, holder, id }) => {
      const key = credentialKeys[fieldName(field)]
      return key ? [hold(key, holder, `credential ${id}`)] : []
    }),
  ]
}

const readStations: Reader = async network => {
  const address = network.manifest.devices
  if (!address) return []
  const range = { address, abi: deviceRegistryAbi, ...since(network) } as const
  const sites = await readEvents(network.client, { ...range, eventName: 'SiteAnnounced' })
  return sites.map(({ args }) => hold('stationOwner', args.owner, `the site ${args.site}`))
}

const readPublishers: Reader = async network => {
  const address = network.manifest.registries?.component
  if (!address) return []
  const range = { address, abi: componentRegistryAbi, ...since(network) } as const
  const proposed = await readEvents(network.client, { ...range, eventName: 'ComponentProposed' })
  const named = await readEvents(network.client, { ...range, eventName: 'MaintainerNamed' })
  return proposed.flatMap(({ args: { componentId, publisher } }) =>
    [publisher, named.findLast(({ args }) => args.componentId === componentId)?.args.maintainer ?? zeroAddress].map(
      account => hold('publisher', account, `the component ${componentId}`),
    ),
  )
}

/** A sponsor shows once it has funded its offer. */
const readPools: Reader = async network => {
  const { client, manifest } = network
  const address = manifest.contracts?.['CoverPools']
  if (!address) return []
  const pools = { address, abi: coverPoolsAbi } as const
  const now = await readNow(network)
  const opened = await readEvents(client, { ...pools, ...since(network), eventName: 'PoolOpened' })
  const funded = await readEvents(client, { ...pools, ...since(network), eventName: 'SubsidyFunded' })
  return readAll(opened, async ({ args: { poolId, manager } }) => {
    const { endsAt } = await client.readContract({ ...pools, functionName: 'poolOf', args: [poolId] })
    if (now >= endsAt) return []
    const pool = poolIdOf(tokenIdText(poolId))
    const covers = funded.map(({ args }) => args.coverId).filter(id => poolIdOf(tokenIdText(id)) === pool)
    const subsidies = await readAll(new Set(covers), async coverId => {
      const { subsidy } = await client.readContract({ ...pools, functionName: 'coverLedgerOf', args: [coverId] })
      const cover = `the cover ${tokenIdText(coverId)}`
      return [hold('sponsor', subsidy.sponsor, cover), hold('seller', subsidy.seller, cover)]
    })
    return [hold('manager', manager, `the pool ${pool}`), ...subsidies]
  })
}

const readCurators: Reader = async network => {
  const address = network.manifest.contracts?.['Facilities']
  if (!address) return []
  const facilities = { address, abi: facilitiesAbi } as const
  const now = await readNow(network)
  const opened = await readEvents(network.client, { ...facilities, ...since(network), eventName: 'FacilityOpened' })
  return readAll(opened, async ({ args: { facility, terms } }) => {
    const [, state] = await network.client.readContract({
      ...facilities,
      functionName: 'getFacility',
      args: [facility],
    })
    const hasEnded = state.next !== zeroAddress && now >= state.rollsFrom
    return hasEnded ? [] : [hold('curator', terms.curator, `the facility ${facility}`)]
  })
}

const readFeedSponsors: Reader = async network => {
  const address = network.manifest.feedFees
  if (!address) return []
  const range = { address, abi: feedFeesAbi, ...since(network) } as const
  const opened = await readEvents(network.client, { ...range, eventName: 'BudgetOpened' })
  const ended = await readEvents(network.client, { ...range, eventName: 'BudgetNoticeGiven' })
  return opened
    .filter(({ args }) => !ended.some(one => one.args.budgetId === args.budgetId))
    .map(({ args }) => hold('feedSponsor', args.sponsor, `budget ${args.budgetId}`))
}

const readUnderwriters: Reader = async network => {
  const accounts = new Set<Address>()
  for (const address of Object.values(network.manifest.pools)) {
    const range = { address, abi: riskPoolAbi, ...since(network) } as const
    for (const { args } of await readEvents(network.client, { ...range, eventName: 'UnderwriterSet' }))
      accounts.add(args.underwriter)
  }
  return readAll(accounts, async account =>
    (await getUnderwrittenPools(network, account)).map(name => hold('underwriter', account, `the pool ${name}`)),
  )
}

/** A provider needs a balance for its bonds. Both contracts have the same event. */
const readProviders: Reader = async network => {
  const address = [network.manifest.fiatOrders ?? [], network.manifest.payoutRuns ?? []].flat()
  if (address.length === 0) return []
  const range = { address, abi: fiatOrdersAbi, ...since(network) } as const
  const deposits = await readEvents(network.client, { ...range, eventName: 'Deposited' })
  return deposits.map(({ args }) => hold('provider', args.provider, 'the orders that name it'))
}

async function readGate({ client }: DeployedNetwork, address: Address): Promise<Holding[]> {
  const over = `the gate ${address}`
  const unknown = [hold('attester', address, 'a gate of an unknown kind, which decides by its own rules')]
  if (!(await client.getCode({ address }))) return unknown
  const attester = await unlessRefused(() =>
    client.readContract({ address, abi: attestationGateAbi, functionName: 'attester' }),
  )
  if ('value' in attester) return [hold('attester', attester.value, over)]
  const register = { address, abi: residentRegisterAbi } as const
  const offices = await unlessRefused(() =>
    Promise.all([
      client.readContract({ ...register, functionName: 'clerk' }),
      client.readContract({ ...register, functionName: 'council' }),
    ]),
  )
  return 'value' in offices ? [hold('clerk', offices.value[0], over), hold('council', offices.value[1], over)] : unknown
}

/** A gate shows once a round or the manifest names it. */
const readRounds: Reader = async network => {
  const address = network.manifest.funding?.factory
  if (!address) return []
  const range = { address, abi: roundFactoryAbi, ...since(network) } as const
  const rounds = (await readEvents(network.client, { ...range, eventName: 'RoundOpened' })).map(({ args }) => args)
  const gates = new Set([...rounds.map(({ gate }) => gate), defaultGate(network.manifest) ?? []].flat())
  return [
    ...rounds.map(({ round, reviewer }) => hold('reviewer', reviewer, `the round ${round}`)),
    ...(await readAll(rounds, async ({ round, results }) => {
      const posting = await readPosting(network.client, results)
      const over = `the round ${round}`
      return posting ? [hold('teller', posting.teller, over), hold('roundGuard', posting.guard, over)] : []
    })),
    ...(await readAll(gates, gate => readGate(network, gate))),
  ]
}

const readGuardians: Reader = async network =>
  readAll(
    hasSystem(network.manifest, 'rails') ? await listRails({ ...network, client: network.client as PublicClient }) : [],
    async ({ id, governor }) => {
      const read = { address: governor, abi: railGovernorAbi, functionName: 'proposalGuardian' } as const
      return [hold('guardian', await network.client.readContract(read), `rail ${id}`)]
    },
  )

const readers: Readonly<Record<ListedKey, Reader>> = {
  admin: readRoles,
  seat: readSeats,
  owner: readSeats,
  standIn: readSeats,
  operator: readOperators,
  bondPayer: readPayers,
  arbiterIssuer: readCredentials,
  inspectorIssuer: readCredentials,
  otherIssuer: readCredentials,
  formerIssuer: readCredentials,
  arbiter: readCredentials,
  inspector: readCredentials,
  stationOwner: readStations,
  publisher: readPublishers,
  manager: readPools,
  sponsor: readPools,
  seller: readPools,
  curator: readCurators,
  feedSponsor: readFeedSponsors,
  underwriter: readUnderwriters,
  provider: readProviders,
  reviewer: readRounds,
  teller: readRounds,
  roundGuard: readRounds,
  attester: readRounds,
  clerk: readRounds,
  council: readRounds,
  guardian: readGuardians,
}

/** A failed request hides no other key. The caller must report `unread`, which has the reason for each key. */
export async function readKeyHolders(
  network: DeployedNetwork,
): Promise<{ holdings: Holding[]; unread: Map<KeyId, Error> }> {
  const holdings = new Map<string, Holding>()
  const unread = new Map<KeyId, Error>()
  const byReader = Map.groupBy(Object.keys(readers) as ListedKey[], key => readers[key]) // its own keys
  for (const [read, ids] of byReader)
    try {
      for (const one of await withChainErrors(() => read(network)))
        if (one.account !== zeroAddress) holdings.set(`${one.key} ${one.account} ${one.over}`, one)
    } catch (error) {
      if (!(error instanceof Error)) throw error
      for (const id of ids) unread.set(id, error)
    }
  return { holdings: [...holdings.values()], unread }
}
