/** The one check of a run, for approver, bridge, committee and strangers. The contract counts only its totals. */
import { NexusError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { type Hex, isHex } from 'viem'
import { lower } from './bytes.ts'
import { LINES, type Line } from './formats.ts'
import { balanceOf, lastRunOf, listReturns, readBasis } from './funding.ts'
import { isListGroupId, listGroupId, type Origin, sourceIdOf } from './groups.ts'
import { findGroup, type RunHistory } from './history.ts'
import { readLineIndex } from './line-index.ts'
import { listFault, type Numbered, readRange } from './list.ts'
import { readLedger } from './owed.ts'
import { openOrderIds } from './repeats.ts'
import { type FundedRun, hashSources, type Run, runIdOf, type Source } from './run.ts'
import { type RunsView, viewBefore } from './view.ts'

export type RunCheck =
  | { kind: 'right' }
  /** `isOutdated`: it may have been right, but the chain has moved on, and the contract would refuse it. */
  | { kind: 'wrong'; reason: string; isOutdated: boolean }
  | { kind: 'unknown'; reason: string; unread: Hex[] }

type Problem = Exclude<RunCheck, { kind: 'right' }>

const wrong = (reason: string, isOutdated = false): Problem => ({ kind: 'wrong', reason, isOutdated })

/** Too much by the lists that were read. The others may justify it. */
const excess = (reason: string, unread: Hex[]): Problem =>
  unread.length === 0
    ? wrong(reason)
    : { kind: 'unknown', reason: `${reason}, as far as is known: cannot read the list ${unread[0]}`, unread }

/** The origin that a run's lines name, and its source. Undefined if the run has no such source, or it has no members. */
export function findOrigin(
  history: RunHistory,
  { run, sources }: FundedRun,
  id: Hex,
): { origin: Origin; source: Source } | undefined {
  if (isListGroupId(id) || history.runs.has(id)) return undefined
  const kinds = findGroup(history, run, id) ? (['cover'] as const) : (['list', 'single'] as const)
  for (const kind of kinds) {
    const source = sources.find(one => lower(one.id) === (kind === 'list' ? listGroupId(id) : id))
    if (source) return { origin: { kind, id }, source }
  }
  return undefined
}

function checkHeader(view: RunsView, { run, sources }: FundedRun): Problem | undefined {
  if (hashSources(sources) !== lower(run.sources)) return wrong('its sources are not those that it signs')
  if (lower(run.initiator) === lower(run.approver)) return wrong('its initiator is also its approver')
  if (run.sendBy < DAY || run.answerBy <= run.sendBy || (run.answerBy - run.sendBy) % DAY !== 0)
    return wrong('its deadlines are not whole days apart')
  if (new Set(sources.map(({ id }) => lower(id))).size < sources.length) return wrong('it names a source twice')
  const assets = sources.reduce((sum, source) => sum + source.assets, 0n)
  if (assets !== run.assets) return wrong(`its sources give ${assets} base units, and its lines take ${run.assets}`)
  const stale = sources.find(({ id, previous }) => lower(previous) !== lastRunOf(view, run, id))
  return stale && wrong(`it does not follow the last run of the source ${stale.id}: order again`, true)
}

/** The contract checks the same when it opens the run. */
async function checkBasis(view: RunsView, run: Run, origin: Origin, source: Source): Promise<Problem | undefined> {
  const { receivedAssets, coverAssets } = await readBasis(view, run, origin)
  if (source.receivedAssets > receivedAssets)
    return wrong(`the source ${source.id} has received ${receivedAssets} base units, not ${source.receivedAssets}`)
  if (source.coverAssets !== coverAssets)
    return wrong(
      `the source ${source.id} holds a cover of ${coverAssets}, not ${source.coverAssets}: order again`,
      true,
    )
  return undefined
}

async function checkOrigin(
  view: RunsView,
  run: Run,
  { origin, source }: { origin: Origin; source: Source },
  chunks: AsyncIterable<Numbered<Line>[]>,
  checkLine: (line: Numbered<Line>) => Problem | undefined,
): Promise<Problem | undefined> {
  if (source.coverId !== BigInt(findGroup(view, run, origin.id)?.cover ?? 0))
    return wrong(`the source ${source.id} names a cover that is not its own`)
  const { members, unread, returnedAssets } = await readLedger(view, run, origin, source)
  let assets = 0n
  let problem: Problem | undefined
  for await (const lines of chunks)
    for (const line of lines) {
      const fault = checkLine(line)
      if (fault) return fault
      assets += line.assets
      const member = members.get(line.member)
      if (!member) problem ??= excess(`line ${line.number} pays somebody who is no member of ${origin.id}`, unread)
      else if (line.assets <= member.owedAssets) member.owedAssets -= line.assets
      else
        problem ??= excess(
          `line ${line.number} pays ${line.assets} base units, but its member is owed ${member.owedAssets}`,
          unread,
        )
    }
  if (problem) return problem
  if (source.assets > assets || source.assets > balanceOf(view, run, origin, source))
    return wrong(`the source ${source.id} gives more than its lines take, or than its members have`)
  if (assets - source.assets > returnedAssets)
    return excess(`the lines of ${origin.id} take returns that belong to others`, unread)
  return undefined
}

async function checkLines(view: RunsView, funded: FundedRun, isOpened: boolean): Promise<Problem | undefined> {
  const { run, sources } = funded
  const { head, ranges } = await readLineIndex(view, run)
  const claimOrderId = await openOrderIds(view, run)
  const others = new Map(sources.map(source => [lower(source.id), source]))
  let amount = 0n
  let unknown: Problem | undefined
  function checkLine(line: Numbered<Line>): Problem | undefined {
    amount += line.amount
    if (line.assets === 0n || line.amount === 0n) return wrong(`line ${line.number} pays nothing`)
    if (line.reference >= DAY) return wrong(`line ${line.number} has an invalid reference`)
    return claimOrderId(line) ? undefined : wrong(`line ${line.number} has the order ID of an earlier line`)
  }
  for (const [id, [range, further]] of ranges) {
    if (further) return wrong(`line ${further[0]} is apart from the other lines of its origin`)
    const found = findOrigin(view, funded, id)
    if (!found || !others.delete(sourceIdOf(found.origin)))
      return wrong(`its lines name the origin ${id}, which is no group or person among its sources`)
    const problem =
      (isOpened ? undefined : await checkBasis(view, run, found.origin, found.source)) ??
      (await checkOrigin(view, run, found, readRange(view.lists, LINES, head, range), checkLine))
    if (problem?.kind === 'wrong') return problem
    unknown ??= problem
  }
  if (amount !== run.amount) return wrong(`its lines pay an amount of ${amount}, not ${run.amount}`)
  const returns = listReturns(view, run)
  for (const [id, { assets }] of others)
    if (!returns.some(one => one.id === id && one.assets >= assets))
      return wrong(`the source ${id} has no line, and is no earlier run with ${assets} base units of returns`)
  return unknown
}

/**
 * Recomputes every line and the funding. An opened run is checked as of its opening, from events and lists alone, so later
 * events never change the answer. Rates, payees and signatures are for the caller to check.
 * @throws NexusError if the chain cannot be read
 */
export async function checkRun(view: RunsView, funded: FundedRun): Promise<RunCheck> {
  const runId = runIdOf(view.chainId, view.payoutRuns, funded.run)
  const before = viewBefore(view, runId)
  try {
    return checkHeader(before, funded) ?? (await checkLines(before, funded, view.runs.has(runId))) ?? { kind: 'right' }
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    if (listFault(error) === 'invalid') return wrong(error.message)
    return { kind: 'unknown', reason: error.message, unread: [error.details['hash']].filter(hash => isHex(hash)) }
  }
}
