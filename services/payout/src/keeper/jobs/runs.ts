import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { abandonableAt, dueFunctionOf, openAssetsOf, type RunStanding } from '@nexus/cover/runs/late'
import { recipientIdOf } from '@nexus/cover/runs/order'
import { isMarked } from '@nexus/cover/runs/rule'
import { max } from '@nexus/kit/bigint'
import type { Hex } from '@nexus/kit/canonical'
import { DAY, HOUR } from '@nexus/kit/time'
import { decodeAbiParameters, encodeAbiParameters, getAbiItem } from 'viem'
import { eventsOf, type Job, type Overdue, type Plan, sourceOf, type View } from '../tasks/job.ts'
import { possible } from './possible.ts'
import { balanceCall, lower, type Token, type Tokens } from './tokens.ts'

export interface RunsDeps {
  /** The PayoutRuns contract. */
  payoutRuns: Hex
  tokens: Tokens
  /** Told when a run has taken or returned money. */
  onChanged(): void
}

const RUNS = 'runs'
/** Not a job: the runs that name a recipient are recorded under it. */
const OF_SOURCE = 'run-source'
/** Nor is this: it has the paid and returned assets of each verdict on a run. */
const VERDICTS = 'run-verdicts'
const COMMAND = 'nexus fiat recover'
/** A payment is in whole units of its currency, and leaves less than this many tokens owed. */
export const ROUNDING_TOKENS = 0.05

const runParameters = getAbiItem({ abi: payoutRunsAbi, name: 'abandon' }).inputs
const events = eventsOf(payoutRunsAbi, 'RunOpened', 'RunTaken', 'RunAnswered', 'RunChanged')
const STEPS = {
  abandon: 'take back the open lines of',
  takeBond: 'take the bond of the silent provider of',
  repay: 'collect what the provider owes for',
}

/** @returns undefined if a reorg has removed the run */
async function readRun(view: View, address: Hex, id: string): Promise<RunStanding | undefined> {
  const [data] = view.values(RUNS, id)
  if (!data) return undefined
  const [[run], runId] = [decodeAbiParameters(runParameters, lower(data)), lower(id)]
  const call = { address, abi: payoutRunsAbi, functionName: 'progressOf', args: [runId] }
  return { runId, run, progress: await view.read<RunStanding['progress']>(call) }
}

/** As `claimedAssets`, from what a keeper records. No run can pay these tokens out yet. */
function findClaimed(view: View, { runId, run, progress }: RunStanding): bigint {
  if (!isMarked(run)) return 0n
  const [paid = 0n, returned = 0n] = view.values(VERDICTS, runId).at(-1)?.split(' ').map(BigInt) ?? []
  return max(0n, progress.returnedAssets - progress.debtAssets - (progress.isAbandoned ? run.assets - paid : returned))
}

/** What the people behind an account of PayoutRuns wait for: `assets` that need a run, and runs that are not confirmed. */
export async function readWaiting(view: View, address: Hex, token: Token, of: { account: Hex; recipientId: Hex }) {
  const readOwed = (recipientId: Hex) =>
    view.read<bigint>({ address, abi: payoutRunsAbi, functionName: 'owedOf', args: [recipientId, token.address] })
  const [arrived, kept, found] = await Promise.all([
    view.read<bigint>(balanceCall(token.address, of.account)),
    readOwed(of.recipientId),
    Promise.all(
      view.values(OF_SOURCE, `${of.recipientId} ${lower(token.address)}`).map(id => readRun(view, address, id)),
    ),
  ])
  const runs = found.filter(one => one !== undefined)
  const people = Math.max(1, ...runs.map(({ run }) => run.count))
  const unlessRounding = (assets: bigint) => (token.wholeTokens(assets) >= ROUNDING_TOKENS * people ? assets : 0n)
  const returns = await Promise.all(
    runs.map(async one => {
      const { runId, run, progress } = one
      if (progress.returnedAssets === 0n) return 0n
      const assets = max(0n, (await readOwed(recipientIdOf({ ...run, id: runId }))) - findClaimed(view, one))
      // A later run spends the account's remainders first, and leaves as much of the returns.
      return runId === runs.at(-1)?.runId ? assets : unlessRounding(assets)
    }),
  )
  return {
    assets: returns.reduce((sum, assets) => sum + assets, arrived + unlessRounding(kept)),
    running: runs.filter(one => openAssetsOf(one) > 0n),
  }
}

/** Returns abandoned runs, takes the bonds of silent providers, and collects their debts. */
export function createRunsJob({ payoutRuns, tokens, onChanged }: RunsDeps): Job {
  async function plan(id: string, view: View): Promise<Plan> {
    const one = await readRun(view, payoutRuns, id)
    if (!one) return {}
    const { run, progress } = one
    const now = view.head.timestamp
    const functionName = dueFunctionOf(one, now)
    if (!functionName) {
      // A report is not followed, and can move the last deadline until `answerBy`.
      const next = Math.min(...[run.answerBy, abandonableAt(one)].filter(at => at > now))
      return openAssetsOf(one) > 0n ? { lookAt: next } : {}
    }

    const what = `${STEPS[functionName]} run ${id}`
    const skip = (why: string) => ({ skipped: [{ what, why, command: COMMAND }] })
    if (!tokens.isAllowed(run.asset)) return skip(`its token ${run.asset} is not in chain.assets`)
    const token = await tokens.get(view, run.asset)
    if (run.assets < token.minAssets) return skip(`it is less than ${token.text(token.minAssets)} (gas.minTokens)`)
    const steps = await possible(view, [
      {
        key: `${functionName}:${id}:${progress.returnedAssets}:${progress.debtAssets}`,
        call: { address: payoutRuns, abi: payoutRunsAbi, functionName, args: [run] },
        what,
        command: COMMAND,
        budget: 'covers', // anyone can open a run
        weight: token.wholeTokens(openAssetsOf(one) + progress.debtAssets),
      },
    ])
    if (progress.debtAssets === 0n) return { steps, lookAt: now + DAY }
    const message = `a provider owes ${token.text(progress.debtAssets)} for lines of run ${id} that were not paid after all. Ask ${run.provider} to deposit it: nexus fiat deposit`
    const overdue: Overdue[] = [{ code: 'provider-in-debt', message, afterSeconds: HOUR }]
    return { steps, overdue, lookAt: now + HOUR }
  }

  const source = sourceOf(RUNS, payoutRuns, events, ({ eventName, args }) => {
    onChanged()
    if (eventName === 'RunAnswered')
      return [{ kind: VERDICTS, id: args.runId, value: `${args.verdict.paidAssets} ${args.verdict.returnedAssets}` }]
    if (eventName !== 'RunOpened') return [{ kind: RUNS, id: args.runId }]
    const { runId, run, sources } = args
    const { initiator, approver, asset } = run
    const named = sources
      .filter(({ coverId }) => coverId === 0n)
      .map(({ id }) => ({
        kind: OF_SOURCE,
        id: `${recipientIdOf({ initiator, approver, id })} ${lower(asset)}`,
        value: runId,
      }))
    return [{ kind: RUNS, id: runId, value: encodeAbiParameters(runParameters, [run]) }, ...named]
  })
  return { kind: RUNS, sources: [source], plan }
}
