import { expect } from 'chai'
import type { DisputeBond } from '../../../types/ethers-contracts/index.ts'
import { State } from '../evidence/world.ts'
import { anchorLie, announceCommittee, type Bonded, deploy, listed, reportHarm } from './bonded.ts'
import { randomOf } from './random.ts'
import { owedBy, sum, type TrueCover, type TrueWindow } from './season-model.ts'
import {
  anchorPack,
  Combine,
  CUTOFF,
  collect,
  DAY,
  day,
  ethers,
  goTo,
  HOUR,
  hash,
  networkHelpers,
  type Period,
  people,
  publish,
  publishBasket,
  roles,
  Status,
  settle,
  settleOn,
  week,
  whole,
  ZeroAddress,
  ZeroHash,
} from './world.ts'

const { time } = networkHelpers
const WHY = hash('why')
const DISPUTER_ROLE = 11n
/** The first committee with bonds. Only it lies, and never about more than its bonds can repay. */
const LIARS = 2n
const CAPITAL = 24_000
const BUDGET = whole(1_000)
/** Base units that rounding may take from a party. */
const DUST = 12n
/** From notice, or from a closure without successor, until the bonds are free or divided. */
const BONDS_WAIT = (180 + 60) * DAY

export interface Theatre extends Bonded {
  disputes: DisputeBond
}

export async function deployTheatre(): Promise<Theatre> {
  const w = await deploy()
  const { manager, stranger } = await people()
  const disputes = await ethers.deployContract('DisputeBond', [
    w.registry,
    w.token,
    whole(500),
    await w.bonds.commons(),
  ])
  await w.evidence.authority.grantRole(DISPUTER_ROLE, disputes, 0)
  await disputes.addOperatorBonds(w.bonds)
  for (const who of [manager, stranger]) await w.token.connect(who).approve(disputes, whole(1_000_000))
  return { ...w, disputes }
}

/** What happens to a window before its truth is signed. */
type Fate = 'nothing' | 'mischief' | 'mistake' | 'lie'

interface Window extends TrueWindow, Period {
  feedId: string
  /** Undefined for a dead station. */
  weather: bigint | undefined
  fate: Fate
  packs: string[]
}

interface Cover extends TrueCover {
  id: bigint
  windows: Window[]
}

interface Season {
  w: Theatre
  below: (limit: number) => number
  agenda: { at: number; act: () => Promise<unknown> }[]
  covers: Cover[]
  lies: string[]
  disputed: { aepId: string; isHeld: boolean }[]
  /** When the next committee is announced: after a closure, as a routine, or never. */
  succession: 'closure' | 'routine' | 'never' | 'done'
  /** What happened, so that the test can tell that its seeds reach every kind of event. */
  seen: Set<string>
}

/** @returns the name of the error, if the call is refused. Any error but those expected fails the test */
const refusalOf = (w: Theatre, sent: Promise<unknown>, expected: RegExp) =>
  sent.then(
    () => undefined,
    (error: Error & { data?: string }) => {
      const contracts = [w.pools, w.products, w.registry, w.bonds, w.compensation]
      const name = contracts.map(one => error.data && one.interface.parseError(error.data)?.name).find(Boolean)
      if (!name || !expected.test(name)) throw new Error(`refused with ${name}`, { cause: error })
      return name
    },
  )

async function later({ agenda }: Season, seconds: number, act: () => Promise<unknown>) {
  agenda.push({ at: (await time.latest()) + seconds, act })
}

/** Signs now, or as soon as the registry runs again. */
async function whenRunning(s: Season, sign: () => Promise<unknown>) {
  const until = Number(await s.w.registry.pausedUntil())
  const now = await time.latest()
  if (until <= now) return sign()
  const isClosed = until === 2 ** 40 - 1
  if (isClosed && s.succession === 'never') return s.seen.add('never signed')
  // a successor is announced three days ahead
  s.agenda.push({ at: isClosed ? now + 3 * DAY : until, act: () => whenRunning(s, sign) })
  return undefined
}

async function succeed(s: Season) {
  if (s.succession === 'done' || s.succession === 'never') return
  s.seen.add(`successor after ${s.succession}`)
  s.succession = 'done'
  await announceCommittee(s.w, 2n)
}

async function dispute(s: Season, aepId: string, isJustified: boolean) {
  const { manager, stranger } = await people()
  const disputes = s.w.disputes.connect(isJustified ? manager : stranger)
  const isHeld = s.below(2) === 0
  await disputes.dispute(aepId, WHY)
  if (isHeld) await disputes.hold(aepId, WHY)
  s.disputed.push({ aepId, isHeld })
  return (isHeld ? 18 : 4) * DAY
}

async function signTruth(s: Season, window: Window) {
  if (window.weather === undefined) return
  const aepId = await anchorPack(s.w, window.weather, window, { feedId: window.feedId })
  window.packs.push(aepId)
  window.signed = window.weather
  if (window.fate !== 'mischief') return
  s.seen.add('mischief')
  await dispute(s, aepId, false)
}

/** The source is wrong, and nobody is at fault. Seats void the pack in time. */
async function signMistake(s: Season, window: Window) {
  const aepId = await anchorPack(s.w, BigInt(s.below(1_001)), window, { feedId: window.feedId })
  window.packs.push(aepId)
  const seconds = await dispute(s, aepId, true)
  s.seen.add('mistake')
  await later(s, s.below(seconds - HOUR), async () => {
    if (await isVoid(s, aepId)) return // with its committee
    await s.w.registry.connect((await roles()).adjudicator).rule(aepId, false, WHY)
    await later(s, s.below(14 * DAY), () => whenRunning(s, () => signTruth(s, window)))
  })
}

const isVoid = async ({ w }: Season, aepId: string) => (await w.registry.stateOf(aepId)) === State.void

/** A proof voids all open packs of its committee, true ones too. The successor measures their windows again. */
async function proveAndMeasureAgain(s: Season, own: Window, prove: () => Promise<unknown>) {
  const standing = new Map<Window, string>()
  for (const window of s.covers.flatMap(cover => cover.windows)) {
    const aepId = window.packs.at(-1)
    if (window !== own && aepId && !(await isVoid(s, aepId))) standing.set(window, aepId)
  }
  await prove()
  for (const [window, aepId] of standing) {
    if (!(await isVoid(s, aepId))) continue
    window.signed = undefined
    window.fate = 'mistake'
    await later(s, 13 * DAY, () => whenRunning(s, () => signTruth(s, window)))
  }
}

/** The proof can come at once, during a dispute, or long after covers have paid. */
async function signLie(s: Season, window: Window) {
  if ((await s.w.registry.currentConfigVersion()) !== LIARS) return signTruth(s, window)
  const { aepId, prove } = await anchorLie(s.w, BigInt(s.below(2) * s.below(1_001)), window, { feedId: window.feedId })
  window.packs.push(aepId)
  s.lies.push(aepId)
  if (s.below(2) === 0) await dispute(s, aepId, true)
  await later(s, (2 + s.below(4)) * DAY, () => trySettling(s))
  await later(s, s.below(s.below(2) === 0 ? 5 * DAY : 45 * DAY), async () => {
    await proveAndMeasureAgain(s, window, prove)
    await later(s, s.below(20 * DAY), () => succeed(s))
    await later(s, s.below(20 * DAY), () => whenRunning(s, () => signTruth(s, window)))
  })
}

/** @param days within which operators first sign it */
function planWindow(s: Season, period: Period, feed: string, fates: Fate[], days = 29): Window {
  const weather = s.below(4) === 0 ? undefined : BigInt(s.below(3) === 0 ? 0 : s.below(1_001))
  const fate = fates[s.below(fates.length)] ?? 'nothing'
  const window: Window = { ...period, feedId: hash(feed), weather, fate, packs: [] }
  const sign = { nothing: signTruth, mischief: signTruth, mistake: signMistake, lie: signLie }[fate]
  s.agenda.push({ at: period.to + s.below(days * DAY), act: () => whenRunning(s, () => sign(s, window)) })
  return window
}

/** Three offers: a station with a fallback, any reading of two days, and a basket of two phases. */
async function planOffers(s: Season) {
  const { w, below } = s
  const fates: Fate[] = ['nothing', 'mischief', 'mistake', 'lie', 'lie']
  const withFallback = await publish(w, { insteadId: await publish(w, { feedId: hash('other feed') }) })
  const station = (period: Period) => [
    [planWindow(s, period, 'feed', fates)],
    [planWindow(s, period, 'other feed', ['nothing'], 45)],
  ]
  const days = [0, 1].map(n => planWindow(s, day(w, n), 'feed', fates))
  const combine = (['sum', 'largest', 'smallest'] as const)[below(3)] ?? 'sum'
  const limit = BigInt(100 + below(300))
  const [first, second] = [BigInt(100 + below(200)), BigInt(100 + below(200))]
  const basket = await publishBasket(w, Combine[combine], limit, [
    { productId: withFallback, ...week(w, 1), limit: first },
    { productId: await publish(w), ...week(w, 3), limit: second },
  ])
  const phases = [
    { limit: first, sources: station(week(w, 1)) },
    { limit: second, sources: [[planWindow(s, week(w, 3), 'feed', fates)]] },
  ]
  const single = (sources: Window[][]) => ({ combine: 'sum' as const, limit: 1n, parts: [{ limit: 1n, sources }] })
  return [
    { offer: { productId: withFallback }, shape: single(station(week(w))) },
    { offer: { productId: await publish(w, { paysAnyReading: true }), to: day(w, 1).to }, shape: single([days]) },
    { offer: basket, shape: { combine, limit, parts: phases } },
  ]
}

/** Anybody tries to settle: with the whole history, and with each pack of an any-reading cover. */
async function trySettling(s: Season) {
  const { covers } = s
  const expected = /Products_TooEarly|Products_WrongReading|Pools_NotOpen|Covers_WrongHistory/
  for (const cover of covers) await refusalOf(s.w, settle(s.w, cover.id), expected)
  const [, anyReading] = covers
  for (const aepId of anyReading?.windows.flatMap(window => window.packs) ?? [])
    await refusalOf(s.w, settleOn(s.w, anyReading?.id ?? 0n, aepId), expected)
}

/** Reports every loss just before reports close, and pays out the bonds of the liars. */
async function claimFromBonds(s: Season) {
  const { w, covers } = s
  const closesAt = Number(await w.bonds.closesAt(LIARS))
  await goTo(closesAt - DAY)
  if (s.below(2) === 0) await trySettling(s)
  for (const { id, windows } of covers)
    for (const aepId of s.lies.filter(lie => windows.some(window => window.packs.includes(lie))))
      await refusalOf(w, reportHarm(w, aepId, id), /Harm_NothingLost|Harm_AlreadyReported|Pools_NotClosed/)
  await goTo(closesAt)
  await w.bonds.divide(LIARS)
  for (const { id } of covers) {
    const { assets, payee } = await w.bonds.harmOf(w.compensation, id)
    if (assets === 0n) continue
    s.seen.add(payee === ZeroAddress ? 'pool repaid' : 'holders compensated')
    await w.bonds.compensate(w.compensation, id)
  }
  await w.bonds.payCommons(LIARS)
}

/** Every operator who has a bond left gives notice, and takes it. */
async function withdrawBonds({ w }: Season) {
  const bonds = w.bonds.connect((await people()).buyer)
  const current = await w.registry.currentConfigVersion()
  const operators = w.evidence.operators.map(({ address }) => address)
  if ((await bonds.accountOf(current)).closedAt === 0n) {
    await bonds.giveNotice(await bonds.committeeOf(current), operators[0] ?? '')
    await time.increase(180 * DAY)
    await bonds.close(current)
    await time.increase(BONDS_WAIT - 180 * DAY)
  }
  for (let version = LIARS; version <= current; version++) {
    const id = await bonds.committeeOf(version)
    for (const operator of operators) await refusalOf(w, bonds.withdraw(id, operator), /Bonds_NotPosted/)
  }
}

/**
 * Plays one season of a listed pool, with dead stations, mistakes, lies, disputes, pauses and a change of committee. Strangers settle at
 * random times. Then it checks that each honest party has what the true weather owes it, and that no contract keeps anything.
 * @returns the kinds of event that happened
 */
export async function playSeason(w: Theatre, seed: number): Promise<Set<string>> {
  const { alice, bob, carol, holder, buyer, manager } = await people()
  const below = randomOf(seed)
  const succession = (['closure', 'closure', 'routine', 'never'] as const)[below(4)] ?? 'closure'
  const s: Season = { w, below, agenda: [], covers: [], lies: [], disputed: [], succession, seen: new Set() }
  const planned = await planOffers(s)
  const [shareBps, subsidyBps, subsidised] = [below(3) * 1_250, 2_500 * (1 + below(4)), below(3)]
  const paysDuringDispute = below(2) === 0
  const { junior } = await listed(
    w,
    CAPITAL,
    planned.map(({ offer }) => offer),
    {
      paysDuringDispute,
      shares: [{ account: bob.address, bps: shareBps, kind: 0 }],
      offers: planned.map((_, n) => ({
        documentHash: ZeroHash,
        sponsor: n === subsidised ? carol.address : ZeroAddress,
        subsidyBps: n === subsidised ? subsidyBps : 0,
      })),
    },
  )
  const sponsored = junior + 2n + BigInt(subsidised)
  await w.pools.connect(carol).fundSubsidy(sponsored, buyer, BUDGET)
  const { covers } = s
  for (const [n, { shape }] of planned.entries()) {
    const [id, sold] = [junior + 2n + BigInt(n), whole(1 + below(CAPITAL / 3))]
    await w.pools.connect(buyer).buy(id, sold, holder)
    const sponsorPremium = n === subsidised ? (sold * BigInt(subsidyBps)) / 100_000n : 0n
    const windows = shape.parts.flatMap(part => part.sources.flat())
    covers.push({ ...shape, id, windows, sold, sponsorPremium, holdersPremium: sold / 10n - sponsorPremium })
  }
  const disputerHad = await w.token.balanceOf(manager)

  const start = week(w).from
  for (let n = 0; n < 5; n++) s.agenda.push({ at: start + below(60 * DAY), act: () => trySettling(s) })
  if (succession === 'routine') s.agenda.push({ at: start + below(40 * DAY), act: () => succeed(s) })
  const guardian = w.registry.connect((await roles()).guardian)
  const pause = async () => (await refusalOf(w, guardian.pause(1 + below(3 * DAY)), /Pause_/)) ?? s.seen.add('pause')
  for (let n = 0; n < 2; n++) s.agenda.push({ at: start + below(45 * DAY), act: pause })
  while (s.agenda.length > 0) {
    const next = s.agenda.sort((a, b) => b.at - a.at).pop()
    await goTo(next?.at ?? 0)
    await next?.act()
  }

  // every unit can leave: the pool's by the cutoff, the bonds' within their own wait
  const cutoff = week(w, 3).to + CUTOFF
  const closesAt = s.lies.length > 0 ? Number(await w.bonds.closesAt(LIARS)) : undefined
  if (closesAt !== undefined) {
    const { closedAt, provedAt } = await w.bonds.accountOf(LIARS)
    expect(closesAt, `seed ${seed}: end of reports`).to.be.at.most(
      Math.max(...[closedAt, provedAt].map(Number)) + BONDS_WAIT,
    )
    if (closesAt < cutoff) await claimFromBonds(s)
  }
  await goTo(cutoff)
  for (const { id } of [...covers, ...covers])
    if ((await w.pools.coverOf(id)).status === Status.open) await settle(w, id)
  expect(await w.pools.insuredAssets(w.token), `seed ${seed}: open at the cutoff`).to.equal(0n)
  if (closesAt !== undefined && closesAt >= cutoff) await claimFromBonds(s)
  await withdrawBonds(s)
  for (const { aepId, isHeld } of s.disputed) {
    await w.disputes.settle(aepId)
    if (isHeld) await w.disputes.settleHold(aepId)
  }

  // each honest party has what the weather owes it, less the losses that the README states
  const [ideal, allowed] = [
    { depositors: whole(CAPITAL), shares: 0n },
    { depositors: 0n, shares: 0n },
  ]
  let isExact = true
  for (const cover of covers) {
    const owed = owedBy(cover, BigInt(shareBps))
    const { disputedAssets, subsidy } = await w.pools.coverLedgerOf(cover.id)
    const hasLie = cover.windows.some(window => window.packs.some(pack => s.lies.includes(pack)))
    const hasVoid = cover.windows.some(window => window.fate === 'mistake' && window.packs.length > 0)
    const unrepaid = hasVoid ? disputedAssets : 0n
    if (!paysDuringDispute) expect(disputedAssets).to.equal(0n)
    if (disputedAssets > 0n) s.seen.add('paid during a dispute')
    const what = `seed ${seed}, offer ${cover.id - junior - 2n}`
    const got = await collect(w, cover.id, holder)
    expect(got, `${what}: holder`).to.be.at.least(owed.holders - DUST)
    if (!hasLie) expect(got, `${what}: holder`).to.be.at.most(owed.holders + unrepaid + DUST)
    if (cover.id === sponsored) {
      const returned = subsidy.budgetAssets - (BUDGET - cover.sponsorPremium)
      const [min, max] = hasLie ? [0n, cover.sponsorPremium] : [owed.sponsor - DUST, owed.sponsor + DUST]
      expect(returned, `${what}: sponsor`).to.be.within(min, max)
    }
    const shared = ((cover.holdersPremium + cover.sponsorPremium) * BigInt(shareBps)) / 10_000n
    ideal.depositors += owed.depositors
    ideal.shares += owed.shares
    allowed.depositors += unrepaid + (hasLie ? shared : 0n)
    allowed.shares += hasLie ? shared : 0n
    if (hasLie) isExact = false
  }
  const deposits = await collect(w, junior, alice)
  expect(deposits, `seed ${seed}: depositor`).to.be.at.least(ideal.depositors - allowed.depositors - DUST)
  if (isExact) expect(deposits, `seed ${seed}: depositor`).to.be.at.most(ideal.depositors + DUST)
  const commission = await collect(w, junior + 0xffffn, bob)
  expect(commission, `seed ${seed}: agent`).to.be.closeTo(ideal.shares, allowed.shares + DUST)
  expect(await w.token.balanceOf(manager), `seed ${seed}: disputer`).to.be.at.least(disputerHad)

  await w.pools.withdrawSubsidy(sponsored, carol)
  const left = await Promise.all([w.pools, w.compensation, w.disputes, w.bonds].map(one => w.token.balanceOf(one)))
  expect(sum(left), `seed ${seed}: left in the contracts, ${left}`).to.be.at.most(DUST)
  return s.seen
}
