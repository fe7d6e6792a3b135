/** Before a run is paid, the bridge and a quorum of the committee each recompute it. A wrong one goes back whole. */
import { payoutRunsAbi as abi } from '@nexus/chain/abi/PayoutRuns'
import { checkRun } from '@nexus/cover/runs/check'
import { loadList } from '@nexus/cover/runs/list'
import { tryAgainError } from '@nexus/kit/errors'
import { encodeFunctionData, type Hex, recoverTypedDataAddress } from 'viem'
import { findRefusal, recordRefusal } from '../../policies/local-currency/account-orders.ts'
import { listOfferRates } from '../../policies/local-currency/offer-rates.ts'
import { readCommittee } from '../../store/onchain/read-committee.ts'
import { checkTerms } from '../admission.ts'
import { createBondCheck, depositReader } from '../bonds.ts'
import { postToMembers } from '../committee.ts'
import { recordRunTaken } from '../journal/runs.ts'
import { findChoice, keepChoices } from './choices.ts'
import type { RunDeps } from './deps.ts'
import type { FollowedRun } from './events.ts'
import { projectRun } from './project.ts'
import { checkedMessage, checkReplySchema, describeProblems } from './protocol.ts'

/** The committee comes from the chain, since the book's copy can be forged. @throws NexusError `not-confirmed` */
async function requireQuorum({ config, chain, transport }: RunDeps, runId: Hex): Promise<void> {
  const { registry, timeoutMs } = config.chain
  const { operators, quorum } = await readCommittee(chain.client, registry)
  const replies = await postToMembers(
    { transport, members: config.members, timeoutMs },
    'runs',
    { runId },
    checkReplySchema,
  )
  const signers = new Set<string>()
  for (const { signature } of replies.filter(reply => 'signature' in reply))
    signers.add((await recoverTypedDataAddress({ ...checkedMessage(runId), signature }).catch(() => '')).toLowerCase())
  const count = operators.filter(operator => signers.has(operator)).length
  if (count < quorum)
    throw tryAgainError(
      'not-confirmed',
      `${count} of ${quorum} needed members have found it right${describeProblems(replies)}`,
      { runId },
    )
}

export function createTaker(deps: RunDeps) {
  const { own, store, runs, lists, rail, config, sender, submit, log } = deps
  const recomputed = new Set<Hex>()
  const checkBonds = createBondCheck<{ order: FollowedRun['run']; runId: Hex }>({
    readDeposit: depositReader(deps.chain, runs.address, deps.provider),
    isUnmined: ({ runId }) => ['queued', 'sent'].includes(sender.get(`take:${runId}`)?.state ?? ''),
  })

  /** @returns why the run is wrong, or null @throws NexusError while that is unknown */
  async function verify(record: FollowedRun): Promise<string | null> {
    const { runId, run } = record
    if (findChoice(own, runId) === 'pay') return null
    if (!recomputed.has(runId)) {
      let check = await checkRun(runs.view(), record)
      if (check.kind === 'wrong' && (await runs.reread())) check = await checkRun(runs.view(), record)
      if (check.kind === 'wrong') return `the run is wrong: ${check.reason}`
      if (check.kind === 'unknown') throw tryAgainError('list-unread', check.reason, { runId })
      recomputed.add(runId)
    }
    await projectRun(store, runs.view, record)
    await lists.publish(await loadList(runs.view().lists, run.lines))
    await requireQuorum(deps, runId)
    keepChoices(own, [runId], 'pay')
    return null
  }

  function refuse({ runId, run }: FollowedRun, problem: string): void {
    log.warn({ run: runId, problem }, 'run refused')
    store.atomically(() => {
      recordRefusal(store, runId, problem)
      store.run(
        'INSERT OR IGNORE INTO order_refusals (orderId, problem) SELECT order_id, ? FROM fiat_orders WHERE run_id = ?',
        problem,
        runId,
      )
    })
    submit({
      key: `abandon:${runId}`,
      to: runs.address,
      data: encodeFunctionData({ abi, functionName: 'abandon', args: [run] }),
    })
  }

  return {
    verify,
    /** Gives an open run back, or says that it should be taken. @throws NexusError while that is unknown */
    async isWanted(record: FollowedRun): Promise<boolean> {
      const { runId, run } = record
      if (deps.isCalled(`take:${runId}`) || deps.isCalled(`abandon:${runId}`)) return false
      const problem =
        findRefusal(store, runId) ??
        checkTerms(rail, run, deps.nowSeconds()) ??
        ([...config.accepts, ...listOfferRates(store)].some(
          ({ asset }) => asset.toLowerCase() === run.asset.toLowerCase(),
        )
          ? await verify(record)
          : 'this provider does not take that token')
      if (problem === null) await projectRun(store, runs.view, record)
      else refuse(record, problem)
      return problem === null
    },
    /** Takes those that the deposit can back. @returns what it lacks for the others */
    async take(wanted: readonly FollowedRun[]) {
      const { backed, shortfalls } = await checkBonds(wanted.map(({ runId, run }) => ({ runId, order: run })))
      for (const { runId, order } of backed) {
        recordRunTaken(store, runId)
        submit({
          key: `take:${runId}`,
          to: runs.address,
          data: encodeFunctionData({ abi, functionName: 'take', args: [order] }),
        })
      }
      return shortfalls
    },
  }
}
