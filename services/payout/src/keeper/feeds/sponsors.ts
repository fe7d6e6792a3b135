/** Pays the operators of a feed from its sponsors' budgets, and sends them their fees. */
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { feedFeesAbi } from '@nexus/chain/abi/FeedFees'
import { anchorStateOf, isFinal } from '@nexus/chain/states'
import { anchoredReport } from '@nexus/evidence/onchain/anchored-report'
import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import { DAY, HOUR } from '@nexus/kit/time'
import type { Chain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { explainFailure } from '@nexus/runtime/rpc/failures'
import { possible } from '../jobs/possible.ts'
import { lower, type Tokens } from '../jobs/tokens.ts'
import { eventsOf, type Job, type KeeperCall, type Plan, type Skipped, sourceOf, type View } from '../tasks/job.ts'
import type { Tasks } from '../tasks/tables.ts'
import { watchNewAnchors } from './new-anchors.ts'

const [SPONSORED, DUE] = ['sponsored-fees', 'due-fees']
/** Anybody can open a budget, so this work has a daily gas budget of its own. */
const GAS_BUDGET = 'fees'
/** Payments of one plan. The next plan follows when they are mined. */
const MAX_STEPS = 10

export interface SponsorsDeps {
  client: Chain['client']
  store: Store
  tasks: Pick<Tasks, 'ids'>
  tokens: Tokens
  /** FeedFees and the evidence registry. */
  fees: Hex
  registry: Hex
}

interface Budget {
  asset: Hex
  assets: bigint
  feeAssets: bigint
  startsAt: number
  endsAt: number
  periodSeconds: number
}

interface AnchorRow {
  aep_id: Hex
  to_s: number
  block_number: number
}

export const createSponsorJobs = (deps: SponsorsDeps): Job[] => [createPaymentsJob(deps), createWithdrawalsJob(deps)]

/** Credits the signers of one final pack in each period of a budget. A task is a feed and one of its budgets. */
function createPaymentsJob({ client, store, tasks, tokens, fees: address, registry }: SponsorsDeps): Job {
  const fees = { address, abi: feedFeesAbi } as const
  const pickWithNews = watchNewAnchors(store, id => parseTask(id)[0])
  /** By task: the periods that are paid. A reorg starts them anew. */
  const progress = new Map<string, { reorgs: number; paid: Set<number> }>()
  const parseTask = (id: string) => id.split(':') as [feedId: Hex, budgetId: string] // as the source writes it

  async function listUnpaid(id: string, budget: Budget, view: View) {
    const [feedId, budgetId] = parseTask(id)
    const known = progress.get(id)
    const { paid } = known?.reorgs === view.reorgs ? known : { paid: new Set<number>() }
    progress.set(id, { reorgs: view.reorgs, paid })
    const anchors = store
      .all<AnchorRow>(
        'SELECT aep_id, to_s, block_number FROM anchors WHERE feed_id = ? AND to_s BETWEEN ? AND ? ORDER BY to_s, sequence',
        ...[feedId, budget.startsAt, budget.endsAt],
      )
      .map(row => ({ ...row, period: Math.floor((row.to_s - budget.startsAt) / budget.periodSeconds) }))
    const unknown = new Set(anchors.map(({ period }) => period).filter(period => !paid.has(period)))
    await Promise.all(
      [...unknown].map(async period => {
        const args = [BigInt(budgetId), BigInt(period)]
        if (await view.read<boolean>({ ...fees, functionName: 'isPaid', args })) paid.add(period)
      }),
    )
    const unpaid = anchors.filter(({ period }) => !paid.has(period))
    return Promise.all(
      unpaid.map(async row => {
        const call = { address: registry, abi: evidenceRegistryAbi, functionName: 'anchorOf', args: [row.aep_id] }
        const [{ finalAt }, state] = await view.read<[{ finalAt: number }, number]>(call)
        return { ...row, finalAt, state: anchorStateOf(state) }
      }),
    )
  }

  async function plan(id: string, view: View): Promise<Plan> {
    const budgetId = BigInt(parseTask(id)[1])
    const budget = await view.read<Budget>({ ...fees, functionName: 'budgetOf', args: [budgetId] })
    const { asset, assets, feeAssets } = budget
    const now = view.head.timestamp
    // The event of a refill names no feed, so it cannot wake this task.
    if (assets < feeAssets) return { lookAt: budget.endsAt > now ? now + DAY : undefined }
    const what = `pay operators from budget ${budgetId}`
    const skip = (why: string) => ({ skipped: [{ what, why, command: 'nexus feed pay AEP_ID' }] })
    if (!tokens.isAllowed(asset)) return skip(`its token ${asset} is not in chain.assets`)
    const token = await tokens.get(view, asset)
    if (feeAssets < token.minAssets) return skip(`its fee is less than ${token.text(token.minAssets)} (gas.minTokens)`)

    const unpaid = await listUnpaid(id, budget, view)
    const final = unpaid.filter(({ state }) => isFinal(state))
    const steps = new Map<number, KeeperCall>()
    const skipped: Skipped[] = []
    for (const { aep_id: aepId, block_number: deployedAtBlock, period } of final) {
      if (steps.size >= Math.min(MAX_STEPS, Number(assets / feeAssets))) break
      if (steps.has(period)) continue
      const step = { what: `${what} for evidence ${aepId}`, command: `nexus feed pay ${aepId}` }
      try {
        // The search for the report begins at its own block.
        const report = await anchoredReport(client, { registry, deployedAtBlock }, aepId)
        const call = { ...fees, functionName: 'pay', args: [budgetId, report] }
        const weight = token.wholeTokens(feeAssets)
        const [one] = await possible(view, [
          { ...step, key: `pay-fee:${budgetId}:${aepId}`, call, budget: GAS_BUDGET, weight },
        ])
        if (one) steps.set(period, one)
      } catch (error) {
        // One report that cannot be read must not keep the later periods unpaid.
        const failure = error instanceof NexusError ? error : explainFailure(error)
        if (!(failure instanceof NexusError) || failure.code === 'chain-unavailable') throw failure
        skipped.push({ ...step, why: failure.message })
      }
    }
    // A ruling can make disputed evidence final before its `finalAt`.
    const looks = unpaid.flatMap(({ state, finalAt }) =>
      state === 'disputed' ? Math.min(finalAt, now + HOUR) : state === 'anchored' ? finalAt : [],
    )
    if (final.length > 0) looks.push(now + DAY) // what cannot be paid today is tried again
    return { steps: [...steps.values()], skipped, lookAt: looks.length > 0 ? Math.min(...looks) : undefined }
  }

  return {
    kind: SPONSORED,
    sources: [
      sourceOf(SPONSORED, address, eventsOf(feedFeesAbi, 'BudgetOpened'), ({ args }) => [
        { kind: SPONSORED, id: `${args.feedId}:${args.budgetId}` },
      ]),
    ],
    refresh: () => pickWithNews(tasks.ids(SPONSORED)),
    plan,
  }
}

/** Sends an operator its credited fees, from sponsors and from covers, once they are worth the gas. A task is an operator. */
function createWithdrawalsJob({ tokens, fees: address }: SponsorsDeps): Job {
  const fees = { address, abi: feedFeesAbi } as const
  const assetsOf = new Map<string, Hex>()

  async function readAsset(view: View, budgetId: string): Promise<Hex> {
    const key = `${view.reorgs} ${budgetId}`
    const asset =
      assetsOf.get(key) ??
      (await view.read<Budget>({ ...fees, functionName: 'budgetOf', args: [BigInt(budgetId)] })).asset
    assetsOf.set(key, asset)
    return lower(asset)
  }

  async function plan(operator: string, view: View): Promise<Plan> {
    const credits = view.values(DUE, operator)
    const assets = new Set(await Promise.all([...new Set(credits)].map(budgetId => readAsset(view, budgetId))))
    const steps: KeeperCall[] = []
    let isRefused = false
    for (const asset of [...assets].filter(tokens.isAllowed)) {
      const due = await view.read<bigint>({ ...fees, functionName: 'dueOf', args: [asset, operator] })
      const token = due > 0n ? await tokens.get(view, asset) : undefined
      if (!token || due < token.minAssets) continue // smaller fees add up
      // Each token is simulated alone: a stranger's could use up the gas of the others.
      const found = await possible(view, [
        {
          key: `send-fees:${operator}:${asset}:${credits.length}`,
          call: { ...fees, functionName: 'withdraw', args: [asset, operator] },
          what: `send ${token.text(due)} of fees to the operator ${operator}`,
          command: `nexus feed collect --operator ${operator}`,
          budget: GAS_BUDGET,
          weight: token.wholeTokens(due),
        },
      ])
      isRefused ||= found.length === 0
      steps.push(...found)
    }
    return { steps, lookAt: isRefused ? view.head.timestamp + DAY : undefined }
  }

  const paid = sourceOf(DUE, address, eventsOf(feedFeesAbi, 'FeePaid'), ({ args }) =>
    args.operators.map(operator => ({ kind: DUE, id: lower(operator), value: `${args.budgetId}` })),
  )
  return { kind: DUE, sources: [paid], plan }
}
