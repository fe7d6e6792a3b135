import { anchorStateOf } from '@nexus/chain/states'
import type { Hex } from '@nexus/kit/canonical'
import {
  countWindow,
  deadlines,
  type ListedPack,
  projectWindow,
  REPLACE_SECONDS,
  type Rules,
  type RulesVersion,
  toPackFacts,
} from '@nexus/runtime/pools/rules'
import { expect } from 'chai'
import { anchorLie, type Bonded, deploy, startCommittee } from './bonded.ts'
import { deployFourthRelease, deployOnEarlierRegistry } from './fourth-release.ts'
import { randomOf } from './random.ts'
import {
  CHALLENGE,
  CUTOFF,
  DAY,
  day,
  goTo,
  HOUR,
  hash,
  networkHelpers,
  publish,
  REPORT,
  roles,
  ZeroAddress,
  ZeroHash,
} from './world.ts'

const { time } = networkHelpers
const HISTORIES = process.env['NEXUS_DEEP'] === '1' ? 120 : 16
const STEPS = 12
/** Half of the histories begin with a pack, its dispute, some time and a ruling. */
const DISPUTED_FIRST = [0, 4, 8, 4]
const WHY = hash('why')

type Random = ReturnType<typeof randomOf>
type Anchored = Awaited<ReturnType<typeof anchorLie>>

/** Products whose only window is the first day. */
async function published(w: Bonded, version: RulesVersion, hasTimeline: boolean) {
  const covers = []
  for (const paysAnyReading of [false, true])
    for (const paysDuringDispute of [false, true]) {
      const product = { ...w.product, paysAnyReading, acceptsProvisional: paysAnyReading === paysDuringDispute }
      covers.push({ product, productId: await publish(w, product), paysDuringDispute })
    }
  return { w, covers, version, hasTimeline }
}

/** One call of the committee, a disputer, the court, an accuser or the guardian, or else time passes. */
async function act(w: Bonded, anchored: Anchored[], random: Random, action: number): Promise<unknown> {
  const { disputer, adjudicator, guardian } = await roles()
  const pack = anchored.at(-1 - random(2)) ?? anchored[0]
  if (!pack || action < 4) {
    const choice = { eql: 2 + random(3), flags: Number(random(5) === 0) }
    return anchored.push(await anchorLie(w, BigInt(random(1_000)), day(w, 0), choice))
  }
  const state = anchorStateOf(Number(await w.registry.stateOf(pack.aepId)))
  if (action < 7 && state === 'anchored')
    return w.registry.connect(disputer)[random(2) ? 'dispute' : 'disputeBriefly'](pack.aepId, WHY)
  if (action < 6 && state === 'disputed') return w.registry.connect(adjudicator).rule(pack.aepId, random(3) === 0, WHY)
  if (action === 6 && state === 'disputed') return w.registry.connect(adjudicator).extendDispute(pack.aepId, WHY)
  if (action === 7 && random(2)) return w.registry.connect(guardian).pause(HOUR * (1 + random(48)))
  if (action === 7) {
    await pack.prove()
    return startCommittee(w, 2n)
  }
  return time.increase(1 + random(random(4) === 0 ? 15 * DAY : CHALLENGE))
}

function ignoreRevert(error: Error): void {
  if (!error.message.includes('custom error')) throw error
}

async function readPacks({ registry, bonds }: Bonded, hasTimeline: boolean): Promise<ListedPack[]> {
  const packs: ListedPack[] = []
  for (const { args } of await registry.queryFilter(registry.filters.PackListed())) {
    const [[anchor, state], falseBy] = [await registry.anchorOf(args.aepId), await bonds.falseBy(args.aepId)]
    const endedAt = falseBy === 0n ? null : Number((await bonds.closesAt(falseBy)) - (await bonds.liabilitySeconds()))
    const times = hasTimeline ? await registry.timeline(args.aepId) : undefined
    const facts = toPackFacts(
      { eql: Number(anchor.eql), flags: Number(anchor.flags), finalAt: Number(anchor.finalAt) },
      anchorStateOf(Number(state)),
      endedAt && endedAt + REPLACE_SECONDS,
      times && {
        anchoredAt: Number(times.anchoredAt),
        disputedAt: Number(times.disputedAt),
        voidedAt: Number(times.voidedAt),
        configVersion: Number(times.configVersion),
      },
    )
    packs.push({ ...facts, aepId: args.aepId as Hex, value: anchor.value, listedAt: Number(args.listedAt) })
  }
  return packs
}

/** Compares each product with the contract, now. */
async function compare({ w, covers, version, hasTimeline }: Awaited<ReturnType<typeof published>>, label: string) {
  const [packs, now, runningTime] = [
    await readPacks(w, hasTimeline),
    await time.latest(),
    Number(await w.registry.runningTime()),
  ]
  const pausedSeconds = Math.max(now, Number(await w.registry.pausedUntil())) - runningTime
  const query = { ...day(w, 0), pausedSeconds: 0, minDeadline: 0, bonds: ZeroAddress, falseAep: ZeroHash }
  const results = []
  for (const { product, productId, paysDuringDispute } of covers) {
    const rules: Rules = {
      ...deadlines({ to: query.to, reportSeconds: REPORT }, query),
      version,
      product,
      paysDuringDispute,
      challengeSeconds: CHALLENGE,
      now,
      runningTime,
      payoutAt: value => value * 10n ** 15n,
    }
    const { counted, isOver, fates } = countWindow(rules, packs)
    const outcome = await w.products.outcomeOf({ ...query, productId, countsDisputed: paysDuringDispute }, packs)
    expect(
      [counted?.aepId ?? ZeroHash, counted?.payoutWad ?? 0n, counted?.isDisputed ?? false, isOver],
      `${label}, product ${results.length}: ${fates.join('; ')}`,
    ).to.deep.equal([outcome.readings[0]?.aepId, outcome.payoutWad, outcome.isDisputed, outcome.isOver])
    results.push({ counted, isOver, fates, projection: projectWindow(rules, packs, pausedSeconds) })
  }
  return results
}

describe('The rules that services apply to evidence (INV-CAP-25)', () => {
  const networks = {
    "today's contracts": async () => published(await deploy(), 3, true),
    'an earlier registry (long)': async () => published(await deployOnEarlierRegistry(), 3, false),
    'the fourth release (long)': async () => published(await deployFourthRelease(), 2, false),
  }
  for (const [name, fixture] of Object.entries(networks))
    it(`give the contract's answer after each step of random histories, and predict its last one, on ${name}`, async () => {
      const seen = new Set<string>()
      for (let seed = 1; seed <= HISTORIES; seed++) {
        const world = await networkHelpers.loadFixture(fixture)
        const { w } = world
        const random = randomOf(seed)
        const anchored: Anchored[] = []
        await goTo(day(w, 0).to + (seed % 3 === 0 ? REPORT - random(2 * DAY) : 0))
        for (let step = 0; step < STEPS; step++) {
          await act(w, anchored, random, (seed % 2 ? DISPUTED_FIRST[step] : undefined) ?? random(12)).catch(
            ignoreRevert,
          )
          for (const fate of (await compare(world, `history ${seed}, step ${step}`)).flatMap(one => one.fates))
            seen.add(fate)
        }
        const predicted = (await compare(world, `history ${seed}`)).map(({ projection }) => projection)
        const times = new Set([...predicted.flatMap(({ overAt }) => [overAt - 1, overAt]), day(w, 0).to + CUTOFF])
        for (const at of [...times].sort((a, b) => a - b)) {
          await goTo(at)
          const results = await compare(world, `history ${seed} at ${at}`)
          for (const [n, { overAt, counting }] of predicted.entries()) {
            if (at < overAt) continue
            const [best] = counting.toSorted((a, b) => Number(b.value - a.value))
            expect([results[n]?.isOver, results[n]?.counted?.aepId], `history ${seed}`).to.deep.equal([
              true,
              best?.aepId,
            ])
          }
        }
      }
      expect([...seen]).to.have.members([
        'counts',
        'counts during a dispute',
        'may count',
        'gives way to another',
        'is not accepted',
        'is void',
        'is false',
        'came after the deadline',
        'came too late to revise another',
      ])
    })
})
