/** A plain model of a run: each line is an order of its own, with its own escrow and bond. The contract has only totals. */
import { DAY } from '../../evidence/world.ts'
import { type Draft, type Finding, sumOf } from './world.ts'

export interface Member {
  sumAssets: bigint
  /** In lines that her group paid for. */
  orderedAssets: bigint
}

export interface Line {
  member: Member
  assets: bigint
  /** The truth, which the committee sees. */
  atBank: 'unknown' | 'paid' | 'unpaid'
  state: 'open' | 'paid' | 'returned'
  isReported?: boolean
  isDenied?: boolean
  hasLostBond?: boolean
  /** A later run has a line in its place. */
  isReplaced?: boolean
}

export interface ModelRun extends Draft {
  /** A silent provider reports nothing, and a lying one everything. */
  manner: 'honest' | 'silent' | 'lying'
  lines: Line[]
  isTaken?: boolean
  isPastDeadline?: boolean
  wasReported?: boolean
  isReleased?: boolean
  /** When a verdict last lowered the paid total. */
  loweredAt?: number
  debtAssets: bigint
}

export const linesIn = (run: ModelRun, state: Line['state']) => run.lines.filter(line => line.state === state)

export const findingOf = (run: ModelRun): Required<Finding> => ({
  paid: sumOf(linesIn(run, 'paid')),
  returned: sumOf(linesIn(run, 'returned')),
  denied: sumOf(run.lines.filter(line => line.isDenied)),
})

export function heldBy(run: ModelRun): bigint {
  const open = linesIn(run, 'open')
  const bonded = open.filter(line => run.isTaken && !line.hasLostBond)
  return run.isReleased ? 0n : sumOf([...open, ...bonded, ...linesIn(run, 'paid')])
}

export function abandonableAt(run: ModelRun): number {
  if (!run.isTaken) return run.run.sendBy
  const isReported = run.wasReported || linesIn(run, 'open').some(line => line.isReported)
  return Math.max(run.run.answerBy + (isReported ? 90 : 30) * DAY, (run.loweredAt ?? 0) + 30 * DAY)
}

export function passDeadline(run: ModelRun, now: number): void {
  if (!run.isTaken || run.isPastDeadline || now < run.run.answerBy) return
  run.isPastDeadline = true
  for (const line of linesIn(run, 'open'))
    if (line.isReported) run.wasReported = true
    else line.hasLostBond = true
}

/** @param provider its balance in the contract */
export function returnLine(provider: { assets: bigint }, run: ModelRun, line: Line): void {
  if (line.state === 'open' && run.isTaken && !line.hasLostBond) provider.assets += line.assets
  if (run.isReleased) run.debtAssets += line.assets
  line.state = 'returned'
}

export function repay(provider: { assets: bigint }, run: ModelRun): void {
  const left = provider.assets - run.debtAssets
  ;[provider.assets, run.debtAssets] = left < 0n ? [0n, -left] : [left, 0n]
}

/** The committee says of each line what it sees at the bank. */
export function judge(provider: { assets: bigint }, run: ModelRun): void {
  for (const line of linesIn(run, 'open'))
    if (line.atBank === 'paid') {
      line.state = 'paid'
      if (!line.hasLostBond) provider.assets += line.assets
    } else if (line.atBank === 'unpaid') {
      line.isDenied = true
      if (line.isReported) line.hasLostBond = true
    }
  for (const line of run.lines)
    if (line.atBank === 'unpaid' && line.state !== 'returned') returnLine(provider, run, line)
  repay(provider, run)
}
