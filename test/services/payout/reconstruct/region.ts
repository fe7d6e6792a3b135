/** Four rails, their evidence on a real registry, and a cover on their index. The tables are written here, without the product's code. */
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { easAbi } from '@nexus/chain/eas'
import type { Manifest } from '@nexus/chain/manifest'
import { parseTerms } from '@nexus/cover/terms/terms'
import { easArtifact } from '@nexus/deploy/eas'
import { deployRails } from '@nexus/deploy/modules/rails'
import { attestConsentCall, registerConsentCall, revokeConsentCall } from '@nexus/evidence/indices/consent'
import { indexRecipe } from '@nexus/evidence/indices/pin'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { feedIdOf, feedSpecBytes } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { buildModule } from '@nomicfoundation/ignition-core'
import { type Abi, encodeFunctionData, erc20Abi, type Hex, parseEventLogs, toHex, zeroAddress, zeroHash } from 'viem'
import { nexusModule } from '../../../support/frozen/modules.ts'
import { anchorReport } from '../../cli/anchor-report.ts'
import { CHAIN_ID, rainFeed, startChain } from './fixture.ts'
import { settlingModule } from './module.ts'
import { offerOf } from './offer.ts'

const regionModule = buildModule('Region', m => {
  const schemas = m.contract('SchemaRegistry', easArtifact('SchemaRegistry'))
  const attestations = m.contract('EAS', easArtifact('EAS'), [schemas])
  return { ...m.useModule(settlingModule), ...deployRails(m, m.useModule(nexusModule)), schemas, attestations }
})

/** Two pentads. */
const WINDOW = { from: '2012-03-01T00:00:00Z', to: '2012-03-11T00:00:00Z' }
const march = (day: number) => Date.UTC(2012, 2, day) / 1000
const RAILS = { a: 'North', b: 'Coast', c: 'Hills', d: 'Lakes <b>' }
const EXPRESSION = [
  'north = 40 * (sum(a) < 100)',
  'coast = 30 * (min(b) < 80)',
  'hills = 20 * (sum(c) < 120)',
  'lakes = 10 * (sum(d) < 50)',
  'north + coast + hills + lakes',
].join('; ')

type Variable = keyof typeof RAILS
export type Tables = Record<Variable, string[]>
const VARIABLES = Object.keys(RAILS) as Variable[]
const { governor, keeper, sponsor, underwriter } = accounts
const [holder] = accounts.holders

/**
 * North revises its first pentad. Coast's first pack is voided and replaced, and Coast gives notice too late for this window. Hills
 * misses the deadline with its second pentad. Lakes publishes, but has left in time. So the index is 70 to 100, and pays from 50.
 */
export async function startRegion() {
  const world = await startChain(regionModule)
  try {
    return { world, ...(await setUp(world)) }
  } catch (error) {
    await world.stop()
    throw error
  }
}
export type Region = Awaited<ReturnType<typeof startRegion>>

async function setUp(world: Awaited<ReturnType<typeof startChain>>) {
  await world.open()
  const { rpc, clock, asset, registry, termsStore, deployed } = world
  const at = (id: string): Hex => deployed[id] ?? '0x'
  const [attestations, pools] = [at('Region#EAS'), at('Local#CoverPools')]
  const call = (from: typeof keeper, address: Hex, abi: Abi, functionName: string, ...args: unknown[]) =>
    rpc.send(from, { address, abi, functionName, args })
  const manifest: Manifest = {
    chainId: CHAIN_ID,
    genesis: (await rpc.client.getBlock({ blockNumber: 0n })).hash,
    deployedAtBlock: 0,
    accessManager: world.access,
    registry,
    termsStore,
    funding: { factory: zeroAddress, attestations },
    pools: {},
    assets: { nxUSD: asset },
    rails: {
      factory: at('Region#RailFactory'),
      book: at('Region#RailBook'),
      competence: at('Region#CompetenceCredentials'),
      evidenceGuard: at('Region#EvidenceGuard'),
      effectsGuard: at('Region#EffectsGuard'),
    },
    contracts: { CoverPools: pools, CoverProducts: at('Local#CoverProducts') },
  }

  async function openRail(variable: Variable) {
    const voting = {
      votingDelay: DAY,
      votingPeriod: DAY,
      lateQuorumExtension: 0,
      quorumPercent: 50,
      superQuorumPercent: 100,
      proposalThreshold: 1n,
      guardian: zeroAddress,
    }
    const page = { charterHash: toHex(1, { size: 32 }), leastLevel: 1, voteUnit: 1n, packs: [], fees: [], weights: [] }
    const hash = await call(governor, at('Region#RailFactory'), railFactoryAbi, 'openRail', {
      name: RAILS[variable],
      metadataURI: '',
      votes: zeroAddress,
      timelockDelay: DAY,
      reasonHash: zeroHash,
      founders: [holder.address],
      voting,
      page,
    })
    const { logs } = await rpc.client.getTransactionReceipt({ hash })
    const [opened] = parseEventLogs({ abi: railFactoryAbi, eventName: 'RailOpened', logs })
    const feed = { ...rainFeed(), datasetVersion: variable, decimals: 1 }
    await call(keeper, termsStore, termsStoreAbi, 'publishFeed', toHex(feedSpecBytes(feed)))
    return {
      variable,
      rail: opened?.args.timelock ?? '0x',
      feedId: feedIdOf(feed),
      period: 'pentad',
      minEql: 1,
    } as const
  }
  const members = { a: await openRail('a'), b: await openRail('b'), c: await openRail('c'), d: await openRail('d') }

  const pin = { chainId: CHAIN_ID, registry, termsStore, attestations, noticeDays: 30, gapDays: 5 }
  const units = Object.fromEntries(VARIABLES.map(name => [name, 'mm']))
  const recipe = indexRecipe({ ...pin, members: Object.values(members) }, { units })
  const bounds = VARIABLES.flatMap(name => [
    [`${name}.unit`, 'mm'],
    [`${name}.min`, '0'],
    [`${name}.max`, '2000'],
  ])
  const feed = feedSpecFor({
    ...recipe,
    catalogue: loadCatalogue(),
    model: 'expression',
    params: { ...recipe.params, ...Object.fromEntries(bounds), expression: EXPRESSION, payout: '50:0/1/1' },
    uncertainty: null,
  })

  /** Sends a call from a rail's timelock. The votes are not under test here. */
  async function sendAsRail(variable: Variable, { address, ...rest }: Parameters<typeof rpc.send>[1]) {
    const from = members[variable].rail
    await rpc.request('anvil_impersonateAccount', from)
    await rpc.request('anvil_setBalance', from, toHex(10n ** 18n))
    const hash = await rpc.request('eth_sendTransaction', { from, to: address, data: encodeFunctionData(rest) })
    return rpc.client.waitForTransactionReceipt({ hash: hash as Hex })
  }
  await rpc.send(keeper, registerConsentCall(at('Region#SchemaRegistry')))
  const consents = new Map<Variable, Hex>()
  for (const variable of VARIABLES) {
    const { logs } = await sendAsRail(variable, attestConsentCall(attestations, feedIdOf(feed)))
    consents.set(variable, parseEventLogs({ abi: easAbi, eventName: 'Attested', logs })[0]?.args.uid ?? '0x')
  }
  const leave = (variable: Variable) =>
    sendAsRail(variable, revokeConsentCall(attestations, consents.get(variable) ?? '0x'))
  // Its consent to another index does not count for this one.
  await sendAsRail('d', attestConsentCall(attestations, toHex(7, { size: 32 })))

  const all = `${10n ** 18n}`
  const terms = parseTerms({
    version: 1,
    feed,
    xDecimals: feed.decimals,
    formula: { rounding: 'down', knots: [{ x: '5000', below: '0', at: all, above: all }] },
    asset,
    coverAssets: '1000000000',
    window: WINDOW,
    minEql: 1,
    evidence: 'final',
    readings: 'whole',
    waitingSeconds: DAY,
    reportingDeadline: '2013-06-01T00:00:00Z',
  })
  const startsAt = (await clock.nowSeconds()) + DAY
  const poolTerms = {
    asset,
    manager: underwriter.address,
    isManagerSeller: false,
    startsAt,
    seniorPerJunior: 0,
    juniorPremiumPercent: 100,
    offers: [await offerOf(world, terms)],
  }
  const onPools = (from: typeof keeper, name: string, ...args: unknown[]) =>
    call(from, pools, coverPoolsAbi, name, ...args)
  const poolId = await rpc.client.readContract({
    address: pools,
    abi: coverPoolsAbi,
    functionName: 'poolIdOf',
    args: [poolTerms as never],
  })
  await onPools(underwriter, 'open', poolTerms)
  await world.mint(sponsor.address, 10n ** 10n)
  await call(sponsor, asset, erc20Abi, 'approve', pools, 10n ** 10n)
  await onPools(sponsor, 'deposit', poolId, 5n * 10n ** 9n, sponsor.address)
  await clock.moveTo(startsAt)
  await onPools(sponsor, 'buy', poolId + 2n, 1_000_000_000n, holder.address)
  /** A policy pays on any final pack of its window, so each false pack gets a payout of its own. */
  const policies = []
  for (let n = 0; n < 7; n++) policies.push(await world.bind(terms, holder))

  let sequence = 0
  const committee = { members: accounts.operators.slice(0, 4), signing: 3 }
  /** @returns the row of its table */
  async function publish(variable: Variable, day: 1 | 6, mm: string) {
    const aepRoot = toHex(++sequence, { size: 32 })
    const value = BigInt(mm.replace('.', ''))
    const report = { feedId: members[variable].feedId, aepRoot, value, sequence, eql: 1, flags: 0 }
    await anchorReport({ rpc, manifest }, { ...report, from: march(day), to: march(day + 5) }, committee)
    return `2012-03-0${day},${mm},${aepRoot}`
  }
  const packOf = (row: string | undefined) => row?.split(',')[2] as Hex
  const onRegistry = (name: string, ...args: unknown[]) => call(governor, registry, windowRegistryAbi, name, ...args)

  await clock.moveTo(march(1) - 31 * DAY)
  await leave('d')
  await clock.moveTo(march(1) - 29 * DAY)
  await leave('b')
  await clock.moveTo(march(6))
  const revised = await publish('a', 1, '90.0')
  const wrong = packOf(await publish('b', 1, '500.0'))
  await onRegistry('dispute', wrong, zeroHash)
  await onRegistry('rule', wrong, false, zeroHash)
  const tables: Tables = {
    a: [await publish('a', 1, '20.5')],
    b: [await publish('b', 1, '60.0')],
    c: [await publish('c', 1, '7.0')],
    d: [],
  }
  const ofLakes = [await publish('d', 1, '1.0')]
  await clock.moveTo(march(11))
  tables.a.push(await publish('a', 6, '24.5'))
  tables.b.push(await publish('b', 6, '0.0'))
  ofLakes.push(await publish('d', 6, '2.0'))

  /** Has a quorum anchor a pack of the index, whether its tables are true or not. */
  function anchorIndex(changes: Partial<Tables> = {}) {
    const inputs = Object.entries({ ...tables, ...changes }).map(([name, rows]) => ({
      name: `${name}.csv`,
      bytes: new TextEncoder().encode(rows.length > 0 ? `time,value,pack\n${rows.join('\n')}\n` : ''),
    }))
    return world.anchor({ window: WINDOW, sequence: ++sequence, untilFinal: false, data: { feed, inputs } })
  }

  // Hills can still publish its second pentad. The true pack revises this one.
  await clock.moveTo(march(15))
  const early = await anchorIndex()
  await clock.moveTo(march(16))
  await publish('c', 6, '300.0')
  const { aepId } = await anchorIndex()
  await clock.moveBy(world.challengeSeconds)
  const listed = await rpc.client.getContractEvents({
    address: registry,
    abi: windowRegistryAbi,
    eventName: 'PackListed',
    args: { feedId: feedIdOf(feed) },
    fromBlock: 0n,
    strict: true,
  })
  const history = listed.map(({ args }) => ({ aepId: args.aepId, listedAt: args.listedAt }))

  return {
    manifest,
    feed,
    tables,
    revised,
    ofLakes,
    packOf,
    publish,
    anchorIndex,
    policies,
    earlyId: early.aepId,
    /** The true pack of the index, and the settlement of the pool's cover on it. */
    aepId,
    settled: await onPools(keeper, 'settle', poolId + 2n, history),
    /** Voids a final pack of a member, as a proof of false evidence does. */
    voidRow: (row: string | undefined) => onRegistry('voidAndHold', packOf(row), keeper.address, zeroHash),
  }
}
