/** A rail with a budget, beside the real pools, rounds and component registry. */
import * as covers from '../../cover/world.ts'
import * as registry from '../../registry/world.ts'
import {
  callOf,
  DAY,
  deployRails,
  ethers,
  hash,
  networkHelpers,
  openRail,
  people,
  termsOf,
  ZeroAddress,
} from './world.ts'

export const BUDGET = covers.whole(1_000)
export const HELD = 100n * BUDGET
export const PERIOD = 100 * DAY
export const FEE_BPS = 250
export const REASON = hash('reason')
export const PREMIUM_SHARES = 0xffffn
const RAIL_SHARE = 2

/** A certified model with a linked feed, and a product on it. */
export async function certifyModel(cover: covers.World, components: registry.World, name: string) {
  const modelCodeHash = hash(`code of ${name}`)
  const model = await registry.propose(components, { name, contentHash: modelCodeHash })
  await registry.certify(components, model)
  const { specification, feedId } = await registry.publishFeed(components, { modelCodeHash })
  await components.components.linkFeed(specification)
  return { model, modelCodeHash, feedId, productId: await covers.publish(cover, { feedId }) }
}

async function deploy() {
  const cover = await covers.deploy()
  cover.startsAt += 50 * DAY // time for several votes
  const components = await registry.deployBeside(cover.evidence, cover.store)
  const flood = await certifyModel(cover, components, 'flood')
  const storm = await certifyModel(cover, components, 'storm')
  const rails = await deployRails(cover.evidence, components.components)
  const rounds = await ethers.deployContract('RoundFactory', [
    rails.authority,
    await ethers.deployContract('QuadraticRound'),
    await ethers.deployContract('TestCommonsInflow'),
  ])
  const attestations = await ethers.deployContract('TestAttestations')
  const gateArgs = [attestations, hash('schema'), (await people()).issuer, 1, ZeroAddress, ethers.ZeroHash, 0]
  const gate = await ethers.deployContract('AttestationGate', gateArgs)
  const { token, pools } = cover
  const terms = await termsOf()
  terms.page.packs = [flood.model]
  const rail = await openRail(rails, terms, { asset: token, assets: BUDGET, periodSeconds: PERIOD })
  const openedAt = await networkHelpers.time.latest()
  await token.mint(rail.treasury, HELD)
  return { cover, components, rails, rounds, gate, token, pools, flood, storm, terms, rail, openedAt }
}

export type City = Awaited<ReturnType<typeof deploy>>

export const freshCity = () => networkHelpers.loadFixture(deploy)

export const railShare = ({ rail }: City, bps = FEE_BPS) => ({
  account: `${rail.treasury.target}`,
  bps,
  kind: RAIL_SHARE,
})

/** A flood pool that pays the rail's fee, and whose one offer the rail subsidises by half. */
export async function openSponsoredPool(city: City, changes: Partial<covers.PoolTerms> = {}) {
  const offers = [{ documentHash: ethers.ZeroHash, sponsor: `${city.rail.treasury.target}`, subsidyBps: 5_000 }]
  const details = { shares: [railShare(city)], offers }
  const { junior } = await covers.open(city.cover, [{ productId: city.flood.productId }], changes, details)
  return { poolId: junior, coverId: junior + 2n }
}

/** A linear round that the members review. */
export async function roundTerms(city: City) {
  const now = await networkHelpers.time.latest()
  return {
    asset: city.token.target,
    variant: 0,
    capBps: 10_000,
    applyUntil: now + 20 * DAY,
    contributeFrom: now + 40 * DAY,
    contributeUntil: now + 50 * DAY,
    reviewUntil: now + 60 * DAY,
    payoutUntil: now + 200 * DAY,
    reviewer: city.rail.timelock.target,
    gate: city.gate.target,
    results: ZeroAddress,
    postedParameter: 0n,
    milestoneBps: [5_000, 2_500, 2_500],
    others: [],
    metadataURI: 'ipfs://round',
  }
}

export async function openRoundCall(city: City, assets: bigint, changes: object = {}) {
  const { rail, rounds, rails } = city
  const terms = { ...(await roundTerms(city)), ...changes }
  return callOf(rail.treasury, 'openRound', rounds.target, rails.factory.target, rail.railId, terms, assets)
}

/** The round that a rail opened last. */
export async function lastRound({ rounds }: City) {
  const opened = (await rounds.queryFilter(rounds.filters.RailRoundOpened())).at(-1)
  if (!opened) throw new Error('no rail has opened a round')
  return ethers.getContractAt('QuadraticRound', opened.args.round)
}
