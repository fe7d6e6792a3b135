/** The end of a run: every wait must end, and everybody takes what is theirs. */
import { coverStatuses } from '@nexus/cover/onchain/pools/settle'
import { ARBITRATION } from '@nexus/governance/credentials'
import { DAY } from '@nexus/kit/time'
import { bondStates } from '@nexus/staking/committee/committees'
import { expect } from 'chai'
import { type Address, encodeAbiParameters, keccak256, parseAbiParameters } from 'viem'
import {
  attempt,
  encodeHistory,
  type Game,
  isInHearing,
  LIARS,
  listHistory,
  readPacks,
  send,
  settleCovers,
  withdrawBonds,
} from './game.ts'
import { announceSuccessor, pass } from './honest.ts'
import { ACCUSE, ARBITER_BOND, arbiters, at, BOND, keeper, WEALTH, whole } from './network.ts'
import { depositor, ESCROW, follower, provider, SUM, sponsor } from './season.ts'

/** The most base units that rounding may leave behind. */
const DUST = 20
/** As in OrderState. */
const RETURNED = 4

const listVersions = (last: number) => Array.from({ length: last }, (_, n) => n + 1)
const sum = (amounts: readonly bigint[]) => amounts.reduce((total, one) => total + one, 0n)

export async function expectPoolSolvent({ w }: Game): Promise<void> {
  const owed = await Promise.all([
    w.pools.collectable(w.poolId, depositor.address),
    w.pools.collectable(w.poolId, w.facility),
    ...w.covers.map(({ id, holder }) => w.pools.collectable(id, holder.address)),
  ])
  expect(Number((await w.token.balanceOf(w.pools.address)) - sum(owed)), 'the pool beyond its debts').to.be.at.least(0)
}

/** The seats replace the committee in force. @returns its version */
export async function retireCommittee(game: Game): Promise<number> {
  const { registry } = game.w
  const version = await registry.currentConfigVersion()
  await announceSuccessor(game)
  await pass(game, 7 * DAY + 3_600)
  expect(await registry.currentConfigVersion(), 'the committee after a week').to.equal(version + 1)
  return version
}

/** Sends what anyone can send. */
async function keep(game: Game, lastVersion: number): Promise<void> {
  const { bonds, disputes, compensation, orders, order, covers } = game.w
  const run = attempt.bind(null, game, keeper)
  await settleCovers(game, keeper)
  for (const { aepId, isLie, subject, answer } of game.packs) {
    if (subject === game.w.answers) await run(orders.answer(order, answer))
    if (BigInt(await disputes.disputedBy(aepId)) !== 0n)
      for (const call of [disputes.settle(aepId), disputes.settleHold(aepId)]) await run(call)
    if (!isLie || !(await bonds.isFalse(aepId))) continue
    for (const cover of covers.filter(({ subjects }) => subjects.includes(subject)))
      await run(bonds.reportHarm(aepId, compensation.address, cover.id, encodeHistory(await listHistory(game, cover))))
  }
  await run(orders.giveBack(order))
  for (const version of listVersions(lastVersion)) {
    await withdrawBonds(game, keeper, version)
    await run(bonds.divide(version))
  }
}

async function listWaits(game: Game, lastVersion: number): Promise<string[]> {
  const { pools, bonds, disputes, orders, token, covers, operators } = game.w
  const waits = (await readPacks(game)).flatMap(pack => (pack.isOpen || isInHearing(pack) ? [pack.aepId] : []))
  const names: string[] = waits.map(aepId => `the pack ${aepId}`)
  for (const [n, { id }] of covers.entries())
    if (coverStatuses[(await pools.coverOf(id)).status] === 'open') names.push(`cover ${n}`)
  for (const version of listVersions(lastVersion)) {
    if (!(await bonds.accountOf(version)).isDivided) names.push(`the lost bonds of committee ${version}`)
    for (const { name, address } of operators)
      if (bondStates[(await bonds.bondOf(await bonds.committeeOf(version), address)).state] === 'posted')
        names.push(`the bond of ${name} in committee ${version}`)
  }
  if ((await token.balanceOf(disputes.address)) > 0n) names.push('the bond of a dispute')
  if ((await orders.progressOf(game.w.orderId))[0] !== RETURNED) names.push('the order that was never paid')
  return names
}

interface Deadline {
  /** The last committee that has ended. */
  lastVersion: number
  endsBy: number
  /** What the hostile keys do meanwhile. */
  attack?(): Promise<unknown>
}

export async function expectEveryWaitEnds(game: Game, { lastVersion, endsBy, attack }: Deadline): Promise<void> {
  const { chain } = game.w
  for (;;) {
    await keep(game, lastVersion)
    const waits = await listWaits(game, lastVersion)
    if (waits.length === 0) return
    if (chain.now() >= endsBy) expect.fail(`these still wait: ${waits.join(', ')}`)
    await attack?.()
    await pass(game, Math.min(10 * DAY, endsBy - chain.now()))
  }
}

/** Liars have lost their bonds, and nobody else has. A hostile operator may have. */
async function expectBondsInPlace(game: Game, lastVersion: number): Promise<void> {
  const { chain, bonds, operators, ledger, credentials, token } = game.w
  const seen = await readPacks(game)
  const returns = await chain.listEvents(bonds, 'BondReturned')
  for (const version of listVersions(await game.w.registry.currentConfigVersion())) {
    const safe = version <= lastVersion ? ['returned'] : ['posted', 'returned']
    const packs = seen.filter(({ configVersion }) => configVersion === version)
    const hasLied = packs.some(({ isLie }) => isLie)
    const committee = await bonds.committeeOf(version)
    for (const [n, operator] of operators.entries()) {
      const state = bondStates[(await bonds.bondOf(committee, operator.address)).state]
      const bond = `the bond of ${operator.name} in committee ${version}`
      if (hasLied && LIARS.includes(n)) expect(state, bond).to.equal('slashed')
      else if (!game.own.includes(operator)) expect(state, bond).to.be.oneOf(safe)
    }
    const lastFinalAt = Math.max(0, ...packs.filter(({ counts }) => counts).map(({ finalAt }) => finalAt))
    for (const { blockNumber } of returns.filter(({ args }) => args.committeeId === committee)) {
      const returnedAt = Number((await chain.client.getBlock({ blockNumber })).timestamp)
      expect(returnedAt, 'INV-ST-27: the return of a bond').to.be.at.least(lastFinalAt + ACCUSE)
    }
  }
  expect(Number(await token.balanceOf(at(operators, -1).address)), 'the honest disputer').to.be.at.least(Number(WEALTH))
  for (const { name, address } of arbiters.filter(one => !game.own.includes(one))) {
    const account = keccak256(encodeAbiParameters(parseAbiParameters('string, address'), ['arbiter', address]))
    expect(await ledger.balanceOf(account), `the bond of ${name}`).to.equal(ARBITER_BOND)
  }
  for (const { args } of await chain.listEvents(credentials, 'CredentialIssued'))
    if ([...arbiters, keeper].some(one => one.address === args.holder && !game.own.includes(one)))
      expect(await credentials.levelAt(args.holder, ARBITRATION, BigInt(chain.now() - 1)), 'an arbiter').to.equal(3)
}

/** Everybody collects. No transfer may lack tokens, and only rounding may be left. */
async function emptyContracts(game: Game, lastVersion: number): Promise<void> {
  const { chain, token, pools, facilities, bonds, orders, compensation, covers, poolId, layerId } = game.w
  const run = attempt.bind(null, game, keeper)
  const expectDust = async (name: string, address: Address, held = 0n) =>
    expect(Number((await token.balanceOf(address)) - held), `left in ${name}`).to.be.within(0, DUST)
  for (const version of listVersions(lastVersion)) await run(bonds.payCommons(version))
  for (const { id, holder } of covers) {
    await run(bonds.compensate(compensation.address, id))
    await run(pools.withdrawSubsidy(id, sponsor.address))
    for (const { address } of [holder, ...game.own]) await run(pools.collect(id, address, address))
  }
  await run(pools.collect(poolId, depositor.address, depositor.address))
  await attempt(game, follower, facilities.collect(layerId, follower.address, follower.address))
  await expectDust('the pools', pools.address)

  const posts = (await chain.listEvents(bonds, 'BondPosted')).map(({ args }) => args)
  const distinct = new Map(posts.map(post => [`${post.committeeId} ${post.operator}`, post])).values()
  const all = await Promise.all(distinct.map(({ committeeId, operator }) => bonds.bondOf(committeeId, operator)))
  const posted = all.filter(({ state }) => bondStates[state] === 'posted')
  const later = listVersions(await game.w.registry.currentConfigVersion()).slice(lastVersion)
  const lost = await Promise.all(later.map(async version => BigInt((await bonds.accountOf(version)).lostBonds)))
  await expectDust('the bonds, beside later committees’', bonds.address, (BigInt(posted.length) + sum(lost)) * BOND)

  await run(orders.forward(token.address))
  for (const one of new Set([provider, ...game.own]))
    await send(game, one, orders.withdraw(token.address, await orders.balanceOf(token.address, one.address)))
  const owed = await orders.owedOf(game.w.order.recipientId, token.address)
  expect([await token.balanceOf(orders.address), owed], 'the escrow').to.deep.equal([ESCROW, ESCROW])
}

/** Checks the bonds, and that the depositors bear only true payouts. @returns what each holder got, and its true amount */
export async function payEverybody(game: Game, lastVersion: number) {
  const { token, pools, covers } = game.w
  await expectBondsInPlace(game, lastVersion)
  await emptyContracts(game, lastVersion)
  // The capital, and the premium of the holders' covers. Hostile keys may have bought more.
  let fair = whole(40_000 + 3_000)
  for (const { id, trueThousandths } of covers)
    fair -= ((await pools.coverOf(id)).soldAssets * trueThousandths) / 1_000n
  for (const [{ name, address }, quarters] of [
    [depositor, 3n],
    [follower, 1n],
  ] as const) {
    const returned = (await token.balanceOf(address)) - WEALTH + quarters * whole(10_000)
    expect(Number(returned), `what the ${name} got back`).to.be.at.least(Number((fair * quarters) / 4n) - DUST)
  }
  return {
    paid: await Promise.all(covers.map(({ holder }) => token.balanceOf(holder.address))),
    due: covers.map(({ trueThousandths }) => (SUM * trueThousandths) / 1_000n),
  }
}
