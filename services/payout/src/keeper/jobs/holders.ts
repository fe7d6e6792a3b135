import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { sumAssets } from '@nexus/kit/bigint'
import type { Hex } from '@nexus/kit/canonical'
import { DAY, HOUR } from '@nexus/kit/time'
import { encodeFunctionData, zeroAddress } from 'viem'
import { eventsOf, type Job, type KeeperCall, type Note, type Plan, sourceOf, type View } from '../tasks/job.ts'
import { idText, ONE, type PoolToken, poolIdOf } from './pool-tokens.ts'
import { lower, type Token, type Tokens } from './tokens.ts'

export interface HoldersDeps {
  /** The CoverPools contract. */
  pools: Hex
  tokens: Tokens
  budgetOf(poolId: bigint): string
  /** The number of households, if this account is the holder of a list in the keeper's folder. */
  householdsOf(account: Hex, asset: Hex): number | undefined
  /** Whether a step of the task's last plan needs too much gas. */
  isTooLarge?(kind: string, id: string): boolean
}

/** Holders whose due is read in one look, and those that are paid. */
const MAX_READS = 1_000
const MAX_PAID = 120
const MAX_BATCH = 40
/** Before a holder that the token refused is tried again. */
const RETRY_SECONDS = 6 * HOUR
/** A payment in a plain token takes about 80,000 gas. */
const MAX_GAS_PER_HOLDER = 300_000

interface Holder {
  account: Hex
  assets: bigint
}

/** What was read of a cover's holders. It spares reads, and may be lost. */
interface Memory {
  reorgs: number
  /** What an account could collect when each unit had been given `perUnit`. */
  read: Map<Hex, { perUnit: bigint; assets: bigint }>
  /** When to retry an account that the token refused. */
  refusedUntil: Map<Hex, number>
  /** Anyone can make a batch revert by collecting for one holder first, and a batch can need too much gas. Single payments cannot block each other. */
  paysSingly: boolean
}

const largestFirst = (a: Holder, b: Holder) => Number(b.assets - a.assets)
const holdersText = (count: number) => (count === 1 ? '1 holder' : `${count} holders`)

/** All units that each account ever received, and the sum that was collected. */
function readHistory(values: readonly string[]) {
  const received = new Map<Hex, bigint>()
  let collected = 0n
  for (const value of values) {
    const [who = '', amount = '0'] = value.split(' ')
    if (who === 'collected') collected += BigInt(amount)
    else received.set(lower(who), (received.get(lower(who)) ?? 0n) + BigInt(amount))
  }
  return { received, collected }
}

/** Collects for everybody who holds a cover or a premium share, or held it when it was given something. */
export function createHoldersJob(deps: HoldersDeps, poolToken: PoolToken): Job {
  const { kind, describe } = poolToken
  const { pools, tokens } = deps
  const contract = { address: pools, abi: coverPoolsAbi } as const
  const memories = new Map<string, Memory>()

  function memoryOf(id: string, view: View): Memory {
    const last = memories.get(id)
    const memory: Memory =
      last?.reorgs === view.reorgs
        ? last
        : { reorgs: view.reorgs, read: new Map(), refusedUntil: new Map(), paysSingly: false }
    memory.paysSingly ||= view.hasReverted(kind, id) || deps.isTooLarge?.(kind, id) === true
    memories.set(id, memory)
    return memory
  }

  const collectCall = (id: string, account: Hex) =>
    ({ ...contract, functionName: 'collect', args: [BigInt(id), account, account] }) as const
  const commandOf = (id: string, account: string) =>
    `nexus pool collect ${idText(poolIdOf(BigInt(id)))} --account ${account}`

  /** Who can collect how much, largest first. Beyond MAX_READS, amounts are upper bounds, and `unread` has them. */
  async function findDue(id: string, view: View, received: Map<Hex, bigint>, perUnit: bigint, { read }: Memory) {
    const bounds = [...received].map(([account, units]): Holder => {
      const last = read.get(account) ?? { perUnit: 0n, assets: 0n }
      return { account, assets: last.assets + (units * (perUnit - last.perUnit) + ONE - 1n) / ONE }
    })
    const possible = bounds.filter(({ assets }) => assets > 0n).sort(largestFirst)
    const found = await Promise.all(
      possible.slice(0, MAX_READS).map(async ({ account }): Promise<Holder> => {
        const call = { ...contract, functionName: 'collectable', args: [BigInt(id), account] }
        const assets = await view.read<bigint>(call)
        read.set(account, { perUnit, assets })
        return { account, assets }
      }),
    )
    return { due: found.filter(({ assets }) => assets > 0n).sort(largestFirst), unread: possible.slice(MAX_READS) }
  }

  /** Those whom the token accepts now. The others are retried later. */
  async function findPayable(id: string, view: View, holders: readonly Holder[], { refusedUntil }: Memory) {
    const now = view.head.timestamp
    const tried = holders.filter(({ account }) => (refusedUntil.get(account) ?? 0) <= now).slice(0, MAX_PAID)
    const calls = tried.map(({ account }) => collectCall(id, account))
    const answers = await view.simulate(calls)
    // A transfer that burns all gas makes those after it fail too.
    for (const [n, call] of calls.entries())
      if (n > 0 && !answers[n]?.ok) answers.splice(n, 1, ...(await view.simulate([call])))
    for (const [n, { account }] of tried.entries()) if (!answers[n]?.ok) refusedUntil.set(account, now + RETRY_SECONDS)
    return tried.filter((_, n) => answers[n]?.ok)
  }

  function stepOf(id: string, batch: readonly Holder[], token: Token, budget: string | undefined): KeeperCall {
    const [first = zeroAddress] = batch.map(({ account }) => account)
    const data = batch.map(({ account }) => encodeFunctionData(collectCall(id, account)))
    return {
      key: `collect:${id}:${first}:${sumAssets(batch)}`,
      call: batch.length === 1 ? collectCall(id, first) : { ...contract, functionName: 'multicall', args: [data] },
      what: `pay ${token.text(sumAssets(batch))} to ${holdersText(batch.length)} of ${describe(id)}`,
      command: commandOf(id, batch.length === 1 ? first : 'HOLDER'),
      budget,
      weight: token.wholeTokens(sumAssets(batch)) / batch.length,
      maxGas: MAX_GAS_PER_HOLDER * batch.length,
    }
  }

  function stepsOf(id: string, payable: readonly Holder[], token: Token, { paysSingly }: Memory): KeeperCall[] {
    const isOwnList = ({ account, assets }: Holder) => {
      const households = deps.householdsOf(account, token.address)
      return households !== undefined && assets >= token.minAssets * BigInt(households)
    }
    const steps = payable.filter(isOwnList).map(holder => stepOf(id, [holder], token, undefined))
    const budget = deps.budgetOf(poolIdOf(BigInt(id)))
    let batch: Holder[] = []
    for (const holder of payable.filter(one => !isOwnList(one))) {
      // A batch has payments of like size, so that small ones do not travel on the rank of a large one.
      const isFull = batch.length >= (paysSingly ? 1 : MAX_BATCH) || holder.assets * 10n < (batch[0]?.assets ?? 0n)
      if (isFull) steps.push(stepOf(id, batch, token, budget))
      batch = isFull ? [holder] : [...batch, holder]
    }
    return batch.length > 0 ? [...steps, stepOf(id, batch, token, budget)] : steps
  }

  async function plan(id: string, view: View): Promise<Plan> {
    const now = view.head.timestamp
    const { units, perUnit, idleAt } = await poolToken.readCredit(id, view)
    if (perUnit === 0n) return { lookAt: idleAt }

    const { received, collected } = readHistory(view.values(kind, id))
    const outstanding = (units * perUnit) / ONE - collected
    if (outstanding <= 0n) return { lookAt: idleAt }
    const { asset } = await view.read<{ asset: Hex }>({
      ...contract,
      functionName: 'poolOf',
      args: [poolIdOf(BigInt(id))],
    })
    if (!tokens.isAllowed(asset)) {
      const why = `its token ${asset} is not in chain.assets`
      return { skipped: [{ what: `pay the holders of ${describe(id)}`, why, command: commandOf(id, 'HOLDER') }] }
    }

    const token = await tokens.get(view, asset)
    const memory = memoryOf(id, view)
    const { due, unread } = await findDue(id, view, received, perUnit, memory)
    // A farmer without a wallet cannot fetch a small payout or refund of a real cover herself.
    const isWorthGas = ({ account, assets }: Holder) =>
      assets >= token.minAssets ||
      ((received.get(account) ?? 0n) >= 10n * token.minAssets && assets * 100n >= token.minAssets)
    const owed = due.filter(isWorthGas)
    const steps = stepsOf(id, await findPayable(id, view, owed, memory), token, memory)
    const result: Required<Plan> = { steps, skipped: [], overdue: [], lookAt: idleAt }

    const [dust] = [...due, ...unread].filter(holder => !isWorthGas(holder))
    if (dust) {
      const count = [...due, ...unread].filter(holder => !isWorthGas(holder)).length
      result.skipped.push({
        what: `pay ${holdersText(count)} of ${describe(id)}`,
        why: `each gets less than ${token.text(token.minAssets)} (gas.minTokens)`,
        command: commandOf(id, count === 1 ? dust.account : 'HOLDER'),
      })
    }
    const late = (message: string) => {
      result.overdue.push({ code: 'payout-late', message, afterSeconds: HOUR })
      result.lookAt = now + (memory.refusedUntil.size > 0 ? RETRY_SECONDS : DAY)
    }
    const [first] = owed
    const refused = owed.find(({ account }) => (memory.refusedUntil.get(account) ?? 0) > now)
    // Rounding leaves less than one base unit for each payment.
    const unexplained = outstanding - sumAssets(due) - sumAssets(unread) - BigInt(view.values(kind, id).length)
    if (first) {
      const remedy = refused
        ? `The token refuses ${refused.account}: only this holder can send its money elsewhere, with collect(id, account, to) of CoverPools`
        : `Anyone can pay them: ${commandOf(id, first.account)}`
      late(`${holdersText(owed.length)} of ${describe(id)} can collect ${token.text(sumAssets(owed))}. ${remedy}`)
    } else if (unexplained >= token.minAssets)
      late(
        `${token.text(unexplained)} of ${describe(id)} is owed to holders that no event names. Name another endpoint in chain.rpcUrls, and check with nexus pool audit`,
      )
    const isUntried = ({ account }: Holder) => (memory.refusedUntil.get(account) ?? 0) <= now
    const hasMore =
      owed.some(isUntried) || unread.some(holder => isWorthGas(holder) && !memory.read.has(holder.account))
    if (steps.length === 0 && hasMore) result.lookAt = now
    // The endpoint may have answered from an earlier block.
    if (steps.length === 0 && !hasMore && unexplained >= token.minAssets) memory.read.clear()
    if (due.length === 0 && unread.length === 0 && received.size < MAX_BATCH) memories.delete(id)
    return result
  }

  const noteOf = (id: bigint, value = ''): Note[] => (poolToken.includes(id) ? [{ kind, id: idText(id), value }] : [])
  const events = eventsOf(coverPoolsAbi, 'TransferSingle', 'TransferBatch', 'Collected', ...poolToken.events)
  const source = sourceOf(kind, pools, events, ({ eventName, args }) => {
    if (eventName === 'Collected') return noteOf(args.id, `collected ${args.assets}`)
    if (eventName === 'TransferSingle')
      return args.to === zeroAddress ? [] : noteOf(args.id, `${args.to} ${args.value}`)
    // The place keeps apart two equal transfers of one batch.
    if (eventName === 'TransferBatch')
      return args.ids.flatMap((id, n) => noteOf(id, `${args.to} ${args.values[n]} ${n}`))
    return noteOf(poolToken.idFor(args.coverId))
  })
  return { kind, sources: [source], plan }
}
