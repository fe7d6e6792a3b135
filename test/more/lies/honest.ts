/** What the honest parties do while time passes. They get one turn a day. */
import { DAY } from '@nexus/kit/time'
import { expect } from 'chai'
import { zeroAddress } from 'viem'
import { planCommitteeHolds, planDisputes } from '../../../services/evidence/src/relayer/disputes/policy.ts'
import type { Call } from './chain.ts'
import { HONEST_SEATS, propose, readState, WHY } from './decisions.ts'
import {
  accuse,
  anchor,
  attempt,
  Flag,
  type Game,
  isInHearing,
  readPacks,
  type SeenPack,
  send,
  voteOn,
} from './game.ts'
import { arbiters, at, CHALLENGE, keeper } from './network.ts'
import { follower } from './season.ts'

/** The honest operator gets a transaction in this often. */
const TURN_SECONDS = CHALLENGE / 2 - 600
/** As in the facilities' Order. */
const STANDING = 1

/** The seats have one decision on a topic at a time. */
export async function decide(game: Game, topic: string, calls: readonly Call[]): Promise<void> {
  if (!game.decisions.has(topic)) game.decisions.set(topic, await propose(game.w, HONEST_SEATS, calls))
}

/** A decision whose calls no longer fit is given up. */
async function executeDecisions(game: Game): Promise<void> {
  for (const [topic, decision] of game.decisions) {
    if ((await readState(game.w, decision)) === 'passed') continue
    await attempt(game, keeper, decision.execution)
    game.decisions.delete(topic)
  }
}

/** Whether the time has come that people take to act on a topic: one to `maxDays` days from the first question. */
function isDue({ w, dueAt, random }: Game, topic: string, maxDays: number): boolean {
  const time = dueAt.get(topic) ?? w.chain.now() + (1 + random(maxDays)) * DAY
  dueAt.set(topic, time)
  return w.chain.now() >= time && dueAt.delete(topic)
}

/** The relayer's own policy. */
async function defend(game: Game, seen: readonly SeenPack[]): Promise<void> {
  const { chain, disputes, bonds, operators } = game.w
  const honest = at(operators, -1)
  const rules = { now: chain.now(), challengeSeconds: CHALLENGE, hasHolds: true }
  const lies = await Promise.all(
    seen
      .filter(({ isLie, isOpen }) => isLie && isOpen)
      .map(async ({ aepId, subject, configVersion, state, finalAt }) => ({
        ...subject,
        aepId,
        configVersion,
        state,
        finalAt,
        isBrief: state === 'disputed' && (await disputes.isBrief(aepId)),
        isOwn: state === 'disputed' && (await disputes.disputedBy(aepId)) === honest.address,
      })),
  )
  const { dispute, extend } = planDisputes(lies, rules)
  const free = game.maxDisputes - lies.filter(({ isOwn }) => isOwn).length
  for (const { aepId } of extend) await send(game, honest, disputes.hold(aepId, WHY))
  for (const { aepId } of dispute.slice(0, free)) await send(game, honest, disputes.dispute(aepId, WHY))
  for (const { configVersion } of planCommitteeHolds(dispute.slice(free), rules))
    await attempt(game, honest, bonds.holdCommittee(configVersion, WHY))
}

/** Arbiters vote as they know. The keeper executes every finding, right or wrong. */
async function hear(game: Game, seen: readonly SeenPack[]): Promise<void> {
  const { hearings } = game.w
  const honest = arbiters.filter(one => !game.own.includes(one))
  for (const { aepId, isLie, hearing, finding } of seen) {
    if (finding === 'waiting') await attempt(game, keeper, hearings.execute(aepId))
    if (hearing !== 'sitting') continue
    await voteOn(game, aepId, honest, isLie)
    await attempt(game, keeper, hearings.advance(aepId))
  }
}

/** Each lie that counts is heard. Of a committee's disputed lies, one is enough. */
async function remedy(game: Game, seen: readonly SeenPack[]): Promise<void> {
  const { hearings, bonds } = game.w
  const lies = seen.filter(({ isLie }) => isLie)
  for (const lie of lies.filter(one => one.counts && !isInHearing(one)))
    await send(game, keeper, hearings.open(lie.aepId))
  for (const [version, all] of Map.groupBy(lies, ({ configVersion }) => configVersion)) {
    const topic = `the fault of committee ${version}`
    const lie = all.find(({ state }) => state === 'disputed')
    if (!lie || game.decisions.has(topic) || all.some(isInHearing)) continue
    const canRule = game.remedy === 'ruling' && !(await hearings.isSignedAgain(lie.aepId))
    if (!isDue(game, topic, canRule ? 8 : 3)) continue
    if (canRule)
      await decide(game, topic, [hearings.voidDisputed(lie.aepId, WHY), bonds.declareCulpable(lie.aepId, WHY)])
    else await send(game, keeper, hearings.open(lie.aepId))
  }
}

async function slashLiars(game: Game, seen: readonly SeenPack[]): Promise<void> {
  const { bonds } = game.w
  for (const lie of seen.filter(({ isLie, flags }) => isLie && (flags & Flag.provedFalse) !== 0))
    if (!(await bonds.isFalse(lie.aepId))) await accuse(game, keeper, lie)
}

/** Told of a finding against the truth, the seats overrule it. They remove the issuer, and then its arbiters. */
async function overrule(game: Game, seen: readonly SeenPack[]): Promise<void> {
  const { chain, hearings, credentials, register } = game.w
  const wrong = seen.filter(({ isLie, hearing }) => !isLie && hearing === 'found-false')
  if (!game.appointed || wrong.length === 0) return
  const waiting = wrong.filter(({ finding }) => finding === 'waiting')
  for (const version of new Set(waiting.map(({ configVersion }) => configVersion))) {
    const topic = `the findings against committee ${version}`
    if (isDue(game, topic, 5)) await decide(game, topic, [hearings.overruleAll(version, WHY)])
  }
  await executeDecisions(game) // a ruling has no delay
  const [{ address }, field] = [game.appointed, await register.field()]
  if (await credentials.isIssuer(address, field))
    return decide(game, 'the issuer', [credentials.setIssuer(address, field, false)])
  // One decision for each, because a holder who gives up its credential would fail a decision on all.
  for (const { args } of await chain.listEvents(credentials, 'CredentialIssued')) {
    if (args.issuer !== address) continue
    const { revokedAt, expiresAt } = await credentials.credentialOf(args.credentialId)
    if (revokedAt === 0 && chain.now() < expiresAt)
      await decide(game, `credential ${args.credentialId}`, [credentials.revokeFor(args.credentialId, WHY)])
  }
}

/** Posts four bonds, and has the seats announce the next committee, unless that is under way. */
export async function announceSuccessor(game: Game, activeFrom = game.w.chain.now() + 7 * DAY): Promise<void> {
  const { registry, bonds, operators, describeCommittee } = game.w
  const version = (await registry.currentConfigVersion()) + 1
  if (game.decisions.has('the committee') || BigInt(await bonds.committeeOf(version)) !== 0n) return
  const committee = describeCommittee(version)
  const id = await bonds.committeeIdOf(...committee)
  for (const { address } of operators) await attempt(game, keeper, bonds.post(id, address))
  await decide(game, 'the committee', [bonds.announce(...committee, activeFrom)])
}

/** The committee measures each window that has no pack left. @returns whether that must wait for a successor */
async function measure(game: Game, seen: readonly SeenPack[]): Promise<boolean> {
  const { chain, registry, bonds, subjects } = game.w
  const { closedAt, endsBy } = await bonds.accountOf(await registry.currentConfigVersion())
  if (closedAt !== 0 || (endsBy !== 0 && endsBy < chain.now() + 90 * DAY)) await announceSuccessor(game)
  if (closedAt !== 0) return true
  for (const subject of subjects.filter(({ to }) => to <= chain.now()))
    if (!seen.some(pack => pack.subject === subject && pack.state !== 'void')) await anchor(game, subject, false)
  return false
}

/** The follower does not want the facility that its curator names. */
async function stopFollowing(game: Game): Promise<void> {
  const { facilities, facility } = game.w
  const [, { next }] = await facilities.getFacility(facility)
  if (next !== zeroAddress && (await facilities.orders(facility, follower.address)) === STANDING)
    await send(game, follower, facilities.setOrder(facility, false))
}

function expectNoLieCounts(seen: readonly SeenPack[]): void {
  expect(seen.filter(({ isLie, counts }) => isLie && counts).length, 'lies that count').to.equal(0)
  for (const disputed of seen.filter(({ state }) => state === 'disputed'))
    for (const { subject, configVersion, state, finalAt } of seen)
      if (state === 'anchored' && subject === disputed.subject && configVersion === disputed.configVersion)
        expect(finalAt, 'INV-EV-22: the end of a pack beside a dispute').to.be.at.least(disputed.finalAt)
}

/** @returns whether anybody has a reason to look again tomorrow */
async function takeTurn(game: Game): Promise<boolean> {
  const { journal } = game.w.chain
  let seen = await readPacks(game)
  if (!game.isLate) expectNoLieCounts(seen)
  const steps = [
    () => game.react(seen),
    async () => game.maxDisputes > 0 && defend(game, seen),
    () => executeDecisions(game),
    () => hear(game, seen),
    async () => game.remedy !== 'none' && remedy(game, seen),
    () => slashLiars(game, seen),
    () => overrule(game, seen),
    () => stopFollowing(game),
  ]
  for (const step of steps) {
    const sent = journal.length
    await step()
    if (journal.length > sent) seen = await readPacks(game)
  }
  const isClosed = await measure(game, seen)
  return isClosed || game.decisions.size > 0 || seen.some(one => isInHearing(one) || (one.isLie && one.isOpen))
}

/** Time passes, with a turn each day while something is under way. */
export async function pass(game: Game, seconds: number): Promise<void> {
  const { chain } = game.w
  const until = chain.now() + seconds
  for (let now = chain.now(); now < until; now = chain.now()) {
    const isBusy = await takeTurn(game)
    await chain.goTo(Math.min(until, now + (isBusy ? TURN_SECONDS : 30 * DAY)))
  }
}

export const passUntil = (game: Game, time: number) => pass(game, time - game.w.chain.now())

/** Time passes until nothing is under way. */
export async function passUntilQuiet(game: Game, maxDays: number): Promise<void> {
  const { chain } = game.w
  const deadline = chain.now() + maxDays * DAY
  for (let now = chain.now(); await takeTurn(game); now = chain.now()) {
    expect(now, `something is still under way after ${maxDays} days`).to.be.below(deadline)
    await chain.goTo(now + TURN_SECONDS)
  }
}
