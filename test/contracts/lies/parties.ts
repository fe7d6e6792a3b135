import { startCommittee } from '../cover/bonded.ts'
import { DAY, ethers, hash, networkHelpers, nextReport, roles, settle, settleOn } from '../cover/world.ts'
import { leafHash } from '../evidence/tree.ts'
import { anchor, type Report, State } from '../evidence/world.ts'
import { signedBy } from '../staking/world.ts'
import type { Subject, Together } from './world.ts'

const { time } = networkHelpers
export const WHY = hash('why')
const LIARS = [0, 1, 2]

export interface Pack {
  aepId: string
  report: Report
  subject: Subject
  isLie: boolean
  /** Of its only leaf, which says that the order was paid. That counts only in the provider's feed. */
  salt: string
}

export interface Game {
  w: Together
  random(below: number): number
  packs: Pack[]
  maxDisputes: number
  /** When the institutions rule on each committee that they know a dispute about. */
  rulingAt: Map<number, number>
}

/** A contract may refuse a call, but only with one of its own errors. */
export const attempt = (call: Promise<unknown>): Promise<unknown> =>
  call.catch((error: Error) => {
    if (!/custom error '[A-Za-z]+_/.test(error.message)) throw error
  })

export function pick<T>({ random }: Game, list: readonly T[]): T {
  const item = list[random(list.length)]
  if (item === undefined) throw new Error('nothing to pick')
  return item
}

export const readPacks = ({ w, packs }: Game) =>
  Promise.all(
    packs.map(async pack => {
      const [{ finalAt, flags }, state] = await w.registry.anchorOf(pack.aepId)
      return { ...pack, state, isOpen: state < State.final, finalAt: Number(finalAt), flags: Number(flags) }
    }),
  )
export type SeenPack = Awaited<ReturnType<typeof readPacks>>[number]

export async function sign({ w, packs }: Game, subject: Subject, isLie: boolean): Promise<void> {
  const next = await nextReport(w, isLie ? subject.lie : subject.truth, subject, { feedId: subject.feedId })
  const salt = next.aepRoot
  const aepId = leafHash({ salt, content: ethers.concat([w.orderId, '0x01']) })
  const report = { ...next, aepRoot: aepId }
  await anchor(w.evidence, report)
  packs.push({ aepId, report, subject, isLie, salt })
}

export const claimEscrow = ({ w }: Game, { aepId, salt }: Pack) =>
  attempt(w.orders.answer(w.order, { aepId, isPaid: true, salt, index: 0, size: 1, proof: [] }))

/** A new committee has the same four members, so it can lie again. */
export const rotate = async ({ w }: Game) => startCommittee(w, await w.registry.currentConfigVersion())

export const accuse = ({ w }: Game, { report }: Pack) => w.bonds.accuseCulpable(signedBy(w.evidence, report, LIARS))

/** What a lying quorum, one hostile operator and a stranger can do. */
export function listAttacks(game: Game): (() => Promise<unknown>)[] {
  const { w, random } = game
  const recent = () => pick(game, game.packs.slice(-8))
  const disputes = () => w.disputes.connect(pick(game, [w.hostile, w.stranger]))
  const committee = () => recent().report.configVersion
  const member = async () => [await w.bonds.committeeOf(committee()), w.hostile] as const
  return [
    async () => {
      const subject = pick(game, [...w.subjects, w.answers])
      for (let copies = 1 + random(3); copies > 0; copies--) await sign(game, subject, true)
    },
    () => sign(game, pick(game, w.subjects), false),
    () => disputes().dispute(recent().aepId, WHY),
    () => disputes().dispute(recent().aepId, WHY),
    () => disputes().hold(recent().aepId, WHY),
    () => w.disputes.settle(recent().aepId),
    () => w.bonds.connect(w.hostile).holdCommittee(committee(), WHY),
    async () => w.bonds.withdraw(...(await member())),
    () => w.bonds.rewardDisputer(w.disputes, recent().aepId),
    () => settle(w, pick(game, w.covers)),
    () => settleOn(w, pick(game, w.covers), recent().aepId),
  ]
}

/** The institutions rule once on each lying committee, 3 to 10 days after they first see one of its lies disputed. */
export async function ruleIfDue(game: Game, seen: readonly SeenPack[]): Promise<void> {
  const { w, rulingAt, random } = game
  const { adjudicator } = await roles()
  const now = await time.latest()
  for (const lie of seen.filter(({ isLie, state }) => isLie && state === State.disputed)) {
    const { configVersion } = lie.report
    const dueAt = rulingAt.get(configVersion) ?? now + (3 + random(8)) * DAY
    rulingAt.set(configVersion, dueAt)
    if (now < dueAt) continue
    rulingAt.set(configVersion, Number.POSITIVE_INFINITY)
    await w.registry.connect(adjudicator).rule(lie.aepId, false, WHY)
    await w.bonds.connect(adjudicator).declareCulpable(lie.aepId, WHY)
    await accuse(game, lie)
    return replaceCommittee(game)
  }
}

/** The successor measures each window that has no pack left. */
export async function replaceCommittee(game: Game): Promise<void> {
  await rotate(game)
  const left = (await readPacks(game)).filter(({ state }) => state !== State.void)
  for (const subject of game.w.subjects)
    if (!left.some(pack => pack.subject === subject)) await sign(game, subject, false)
}
