import { expect } from 'chai'
import type { Puppets } from '../../../types/ethers-contracts/index.ts'
import * as model from './model.ts'
import { randomOf } from './random.ts'
import {
  anchorPack,
  CHALLENGE,
  DAY,
  detailsOf,
  ethers,
  HOUR,
  networkHelpers,
  type Offer,
  type PoolTerms,
  productIdOf,
  REPORT,
  type World,
  ZeroAddress,
  ZeroHash,
} from './world.ts'

const ACTORS = 7
const RICH = 10n ** 24n

export interface Stage {
  w: World
  puppets: Puppets
  actors: string[]
  anyReading: string
}

/** Accounts that hold much of the token, each with a mind of its own. */
export async function prepare(w: World): Promise<Stage> {
  const puppets = await ethers.deployContract('Puppets', [ACTORS])
  const actors = await Promise.all(Array.from({ length: ACTORS }, (_, i) => puppets.puppets(i)))
  for (const actor of actors) await w.token.mint(actor, RICH)
  const approve = w.token.interface.encodeFunctionData('approve', [await w.pools.getAddress(), 2n ** 256n - 1n])
  await puppets.play(actors.map((_, actor) => ({ actor, target: w.token, data: approve })))
  const product = { ...w.product, paysAnyReading: true }
  await w.products.publish(product)
  return { w, puppets, actors, anyReading: productIdOf(product) }
}

interface Reading {
  anchoredAt: number
  value: number
  from: number
  to: number
  aepId?: string
}

interface Window {
  from: number
  to: number
  paysAny: boolean
  readings: Reading[]
}

/** A call, what the model says of it, and a look at somebody's account after it. */
interface Step {
  actor: number
  data: string
  /** Whether it is accepted; where rounding decides, undefined. */
  expected: boolean | undefined
  told: string
  check?: (result: string) => void
}

/**
 * Plays one pool from its opening until everybody has collected everything. All accounts are hostile and know all evidence beforehand. After
 * each call, the contracts must have done what the model says.
 * @returns how many calls were tried, and how many of them were accepted
 */
export async function playPool({ w, puppets, actors, anyReading }: Stage, seed: number, calls: number, isSplit = true) {
  const below = randomOf(seed)
  const pick = <T>(values: readonly T[]): T => values[below(values.length)] as T
  const yes = (percent: number) => below(100) < percent
  const contract = w.pools.interface
  const opened = await networkHelpers.time.latest()
  const startsAt = opened + DAY + below(DAY)

  const windows: Window[] = Array.from({ length: 1 + below(4) }, (_, i) => {
    const from = startsAt + 2 * DAY + below(20 * DAY) + i
    const paysAny = yes(30)
    const to = from + (paysAny ? 3 * DAY : HOUR) + below(10 * DAY)
    const reading = (a: number, b: number): Reading => ({
      from: a,
      to: b,
      value: yes(30) ? 0 : yes(20) ? 1_000 : below(1_100),
      anchoredAt: b + 1 + (yes(15) ? REPORT - 5 + below(10) : below(5 * DAY)),
    })
    const whole = yes(80) ? [reading(from, to)] : []
    const parts = Array.from({ length: below(4) }, (_, k) => reading(from + k * DAY, from + (k + 1) * DAY))
    return { from, to, paysAny, readings: paysAny ? parts : whole }
  })
  const offers: Offer[] = windows.map(({ from, to, paysAny }) => ({
    productId: paysAny ? anyReading : productIdOf(w.product),
    from,
    to,
    waitingSeconds: below(2 * DAY),
    premiumPpm: pick([0, 1, 70_000, 333_333, 1_500_000]),
    cancelFeeBps: pick([0, 1, 2_500, 9_999, 10_000, 65_535]),
    maxBps: pick([10_000, 10_000, 5_000, 1]),
  }))
  const terms: PoolTerms = {
    asset: await w.token.getAddress(),
    manager: actors[0] ?? '',
    isManagerSeller: yes(10),
    startsAt,
    seniorPerJunior: below(6),
    juniorPremiumPercent: pick([0, 100, 250, 65_535]),
    offers,
  }
  const shares = Array.from({ length: isSplit ? below(3) : 0 }, () => ({
    account: below(ACTORS),
    bps: pick([0, 1, 777, 5_000]),
  }))
  const subsidies = offers.map(() => (isSplit && yes(35) ? pick([1, 3_333, 10_000]) : 0))
  const details = detailsOf(offers.length, {
    shares: shares.map(({ account, bps }) => ({ account: actors[account] ?? '', bps, kind: 0 })),
    offers: subsidies.map(subsidyBps => ({
      documentHash: ZeroHash,
      sponsor: subsidyBps === 0 ? ZeroAddress : (actors[model.SPONSOR] ?? ''),
      subsidyBps,
    })),
  })
  const poolId = await w.pools.openPool.staticCall(terms, details)
  await puppets.play([{ actor: 0, target: w.pools, data: contract.encodeFunctionData('openPool', [terms, details]) }])
  const pool = model.newPool({
    startsAt,
    manager: 0,
    isManagerSeller: terms.isManagerSeller,
    seniorPerJunior: BigInt(terms.seniorPerJunior),
    juniorPremiumPercent: BigInt(terms.juniorPremiumPercent),
    shares,
    offers: offers.map((offer, i) => ({
      subsidyBps: BigInt(subsidies[i] ?? 0),
      from: offer.from,
      closesAt: offer.from - offer.waitingSeconds,
      premiumPpm: BigInt(offer.premiumPpm),
      cancelFeeBps: BigInt(offer.cancelFeeBps),
      maxBps: BigInt(offer.maxBps),
    })),
  })
  const tokens = [pool.junior, pool.senior, ...pool.covers.map(({ token }) => token), pool.shares]
  const tokenAt = (index: number) => tokens[index] ?? pool.shares
  const idAt = (index: number) => poolId + (tokenAt(index) === pool.shares ? 0xffffn : BigInt(index))
  const before = await w.token.balanceOf(w.pools)
  let gifts = 0n
  const counts = { tried: 0, accepted: 0 }

  const anIndex = () => below(tokens.length)
  const anAmount = () => {
    const size = pick([1n, 10n, 1_000n, 10n ** 6n, 10n ** 9n, 10n ** 12n])
    return (BigInt(below(1_000_000)) * size) / (yes(50) ? 1_000_000n : 1_000n)
  }
  const unitsOf = (index: number, actor: number) => {
    const units = tokenAt(index).units.get(actor) ?? 0n
    return yes(70) ? (units * BigInt(below(101))) / 100n : units + BigInt(below(3)) - 1n
  }

  /** The effect of settling a cover now, from its evidence. */
  const settleStep = (time: number, i: number, isPicky: boolean): Omit<Step, 'actor' | 'told'> => {
    const [window, cover] = [windows[i], pool.covers[i]]
    if (!window || !cover) throw new Error('an offer without window')
    const listed = window.readings.filter(reading => reading.aepId !== undefined)
    const known = listed.map(({ aepId, anchoredAt }) => ({ aepId: aepId ?? '', listedAt: anchoredAt }))
    const isFinal = (reading: Reading) => time >= reading.anchoredAt + CHALLENGE
    const packs = window.paysAny && isPicky ? known.filter(() => yes(60)) : known
    const data = contract.encodeFunctionData('settle', [poolId + 2n + BigInt(i), packs])
    if (cover.status !== 'open') return { data, expected: false }
    if (window.paysAny) {
      if (time >= window.to + REPORT) {
        if (packs.length < known.length) return { data, expected: false }
        const inTime = listed.filter(({ anchoredAt }) => anchoredAt < window.to + REPORT)
        const before = cover.thousandths
        for (const { value } of inTime.filter(isFinal)) model.count(cover, BigInt(Math.min(value, 1_000)))
        if (!inTime.every(isFinal)) return { data, expected: cover.thousandths > before }
        model.close(pool, cover, inTime.length, Math.floor((window.to - window.from) / DAY))
        return { data, expected: true }
      }
      const shown = listed.filter(({ aepId }) => packs.some(pack => pack.aepId === aepId))
      if (shown.length === 0 || !shown.every(isFinal)) return { data, expected: false }
      for (const { value } of shown) model.count(cover, BigInt(Math.min(value, 1_000)))
      return { data, expected: true }
    }
    const [reading] = listed
    const isInTime = reading !== undefined && reading.anchoredAt < window.to + REPORT
    if (isInTime ? !isFinal(reading) : time < window.to + REPORT) return { data, expected: false }
    if (isInTime) model.count(cover, BigInt(Math.min(reading.value, 1_000)))
    model.close(pool, cover, Number(isInTime), 1)
    return { data, expected: true }
  }
  /** Whose money is collected in this transaction. */
  const collecting = new Set<string>()

  const collectStep = (index: number, actor: number, account: number, to: number): Omit<Step, 'actor' | 'told'> => {
    const id = idAt(index)
    const data = contract.encodeFunctionData('collect', [id, actors[account] ?? '', actors[to] ?? ''])
    if (to !== account && actor !== account) return { data, expected: false }
    // what it gets is known only when the transaction is done
    if (collecting.has(`${index} ${account}`)) return { data: '0x', expected: false }
    collecting.add(`${index} ${account}`)
    const token = tokenAt(index)
    const { min, max } = model.collectable(token, account)
    const check = (result: string) => {
      const [assets] = contract.decodeFunctionResult('collect', result)
      expect(assets, `collected of ${index} by ${account}`).to.be.within(min, max)
      model.take(token, account, assets)
    }
    return { data, expected: max === 0n ? false : min > 0n ? true : undefined, check }
  }

  function withdrawStep(time: number, actor: number, cover: number, to: number): Step {
    const data = contract.encodeFunctionData('withdrawSubsidy', [idAt(cover + 2), actors[to] ?? ''])
    const assets = model.withdraw(pool, time, actor, cover, to)
    const check = (result: string) =>
      expect(contract.decodeFunctionResult('withdrawSubsidy', result)[0], 'budget').to.equal(assets)
    return { actor, data, expected: assets !== undefined, told: `withdraw the budget of ${cover}`, check }
  }

  function stepAt(time: number): Step {
    const [other, index, cover] = [below(ACTORS), anIndex(), below(offers.length)]
    const coverId = poolId + 2n + BigInt(cover)
    const to = actors[other] ?? ''
    const isForSponsor = yes(subsidies[cover] ? 25 : 1)
    const kind = isForSponsor ? 10 : time < startsAt ? pick([0, 0, 0, 0, 1, 3, 4, 5, 8]) : below(10)
    const entitled = kind === 10 ? model.SPONSOR : kind <= 2 ? pool.covers[cover]?.seller : undefined
    const actor = entitled !== undefined && yes(70) ? entitled : below(ACTORS)
    model.share(pool, time)
    const step = ((): Omit<Step, 'actor'> => {
      if (kind === 0) {
        const [layer, assets] = [yes(60) ? 0 : 1, anAmount()]
        const data = contract.encodeFunctionData('deposit', [poolId + BigInt(layer), assets, to])
        const expected = model.deposit(pool, time, layer === 0 ? 'junior' : 'senior', assets, other)
        return { data, expected, told: `deposit ${assets} in ${layer}` }
      }
      if (kind <= 2) {
        const assets = anAmount()
        const data = contract.encodeFunctionData('buy', [coverId, assets, to])
        return { data, expected: model.buy(pool, time, actor, cover, assets, other), told: `buy ${assets} of ${cover}` }
      }
      if (kind === 3) {
        const assets = unitsOf(cover + 2, actor)
        if (assets < 0n) return { data: '0x12345678', expected: false, told: 'nonsense' }
        const data = contract.encodeFunctionData('cancel', [coverId, assets, to])
        const refund = model.cancel(pool, time, actor, cover, assets)
        const check = (result: string) =>
          expect(contract.decodeFunctionResult('cancel', result)[0], 'refund').to.equal(refund)
        return { data, expected: refund !== undefined, told: `cancel ${assets} of ${cover}`, check }
      }
      if (kind <= 5) {
        const units = unitsOf(index, actor)
        if (units < 0n) return { data: '0x', expected: false, told: 'nonsense' }
        const id = idAt(index)
        const data = contract.encodeFunctionData('safeTransferFrom', [actors[actor] ?? '', to, id, units, '0x'])
        const isPaidOut = index < 2 && time >= pool.endsAt
        const expected = !isPaidOut && model.transfer(tokenAt(index), actor, other, units)
        return { data, expected, told: `transfer ${units} of ${index} to ${other}` }
      }
      if (kind <= 7) {
        const account = yes(80) ? other : below(ACTORS)
        const step = collectStep(index, actor, other, yes(70) ? other : account)
        return { ...step, told: `collect ${index} of ${other}` }
      }
      if (kind === 8 && yes(30)) {
        const assets = anAmount() / 1_000n
        const isRefund = yes(50)
        const data = isRefund
          ? contract.encodeFunctionData('refund', [coverId, assets])
          : contract.encodeFunctionData('compensate', [coverId, assets])
        const expected = isRefund ? model.refund(pool, cover, assets) : model.compensate(pool, cover, assets)
        if (expected && !isRefund && tokenAt(cover + 2).total === 0n) gifts += assets
        return { data, expected, told: `${isRefund ? 'refund' : 'compensate'} ${assets} for ${cover}` }
      }
      if (kind === 8 && yes(5)) {
        const data = contract.encodeFunctionData('end', [poolId])
        return { data, expected: model.end(pool, time, actor), told: 'end' }
      }
      if (kind === 10 && yes(75)) {
        const assets = anAmount()
        const data = contract.encodeFunctionData('fundSubsidy', [coverId, to, assets])
        return { data, expected: model.fund(pool, actor, cover, other, assets), told: `fund ${cover} with ${assets}` }
      }
      if (kind === 10) return withdrawStep(time, actor, cover, yes(50) ? model.SPONSOR : other)
      return { ...settleStep(time, cover, yes(70)), told: `settle ${cover}` }
    })()
    model.share(pool, time)
    return { actor, ...step }
  }

  async function play(time: number, steps: () => Step[]) {
    await networkHelpers.time.setNextBlockTimestamp(time)
    // a look at somebody's account after each call; what the model says is noted at that moment
    const acts: { actor: number; target: string; data: string }[] = []
    const checks: ((ok: boolean, result: string) => void)[] = []
    const target = await w.pools.getAddress()
    for (const { actor, data, expected, told, check } of steps()) {
      acts.push({ actor, target, data })
      checks.push((ok, result) => {
        counts.tried++
        if (ok) counts.accepted++
        const what = `seed ${seed}, ${time - startsAt} s after the start: ${actor} wants to ${told}: ${result}`
        if (expected !== undefined) expect(ok, what).to.equal(expected)
        if (ok) check?.(result)
      })
    }
    const receipt = await (await puppets.play(acts, { gasLimit: 16_000_000 })).wait()
    const acted = (receipt?.logs ?? []).flatMap(log => {
      const event = puppets.interface.parseLog(log)
      return event ? [event.args] : []
    })
    expect(acted).to.have.length(acts.length)
    for (const [i, { ok, result }] of acted.entries()) checks[i]?.(ok, result)
    collecting.clear()
  }

  /** Everybody's account of every layer and cover, beside the model's. */
  async function compareAll(time: number) {
    model.share(pool, time)
    const looks = actors.flatMap((account, actor) =>
      Array.from({ length: tokens.length }, (_, index) => ({ account, actor, index })),
    )
    const data = looks.map(({ account, index }) => contract.encodeFunctionData('collectable', [idAt(index), account]))
    const results = await w.pools.multicall.staticCall(data)
    for (const [i, { actor, index }] of looks.entries()) {
      const { min, max } = model.collectable(tokenAt(index), actor)
      const [assets] = contract.decodeFunctionResult('collectable', results[i] ?? '')
      expect(assets, `seed ${seed}: account ${actor} of ${index}`).to.be.within(min, max)
    }
    const open = pool.covers.filter(({ status }) => status === 'open')
    const insured = open.reduce((sum, { token }) => sum + token.total, 0n)
    expect(await w.pools.insuredAssets(w.token), `seed ${seed}: sums insured`).to.equal(insured)
  }

  const over = Math.max(...windows.map(({ to }) => to)) + REPORT + CHALLENGE + DAY
  const moments = [
    startsAt - 1,
    startsAt,
    ...offers.flatMap(({ from, to, waitingSeconds }) => [
      from - waitingSeconds - 1,
      from - waitingSeconds,
      to + REPORT,
    ]),
    ...Array.from({ length: 12 }, () => opened + HOUR + below(yes(70) ? 30 * DAY : over - opened - HOUR)),
    ...Array.from({ length: 3 }, () => opened + HOUR + below(DAY - HOUR)),
  ]
  const readings = windows.flatMap(window => window.readings)
  const times = [...new Set([...moments, ...readings.map(({ anchoredAt }) => anchoredAt)])].sort((a, b) => a - b)
  const each = Math.min(60, Math.ceil(calls / times.length))
  let now = opened + 2
  for (const moment of times) {
    const time = Math.max(moment, now + 1)
    const reading = readings.find(({ anchoredAt }) => anchoredAt === moment)
    if (reading) {
      await networkHelpers.time.setNextBlockTimestamp(time)
      reading.anchoredAt = time
      reading.aepId = await anchorPack(w, BigInt(reading.value), reading)
    } else {
      await play(time, () => Array.from({ length: each }, () => stepAt(time)))
      await compareAll(time)
    }
    now = time
  }

  // everything closes, and everybody collects: nothing is missing, and only roundings are left
  const last = Math.max(over, now + 1)
  await play(last, () =>
    pool.covers.flatMap((cover, i) => {
      if (cover.status !== 'open') return []
      model.share(pool, last)
      const step = { actor: 1, ...settleStep(last, i, false), told: `settle ${i} in the end` }
      model.share(pool, last)
      return [step]
    }),
  )
  await compareAll(last)
  await play(last + 1, () =>
    actors.flatMap((_, account) =>
      Array.from({ length: tokens.length }, (_, index) => ({
        actor: 2,
        ...collectStep(index, 2, account, account),
        told: `collect ${index} of ${account} in the end`,
      })),
    ),
  )
  await play(last + 2, () => offers.map((_, cover) => withdrawStep(last + 2, 2, cover, model.SPONSOR)))
  const left = (await w.token.balanceOf(w.pools)) - before - gifts
  const roundings = tokens.flatMap(({ roundings }) => [...roundings.values()]).reduce((a, b) => a + b, 0n)
  expect(left, `left over, seed ${seed}`).to.be.within(0n, roundings + BigInt(2 * offers.length + 2))
  return counts
}
