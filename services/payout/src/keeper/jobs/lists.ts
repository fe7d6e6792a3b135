import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { distributionAbi } from '@nexus/chain/abi/Distribution'
import { distributionFactoryAbi } from '@nexus/chain/abi/DistributionFactory'
import { claimCall, MAX_BATCH } from '@nexus/cover/onchain/distribution/calls'
import { structOf } from '@nexus/cover/onchain/distribution/read'
import { claimOf } from '@nexus/cover/terms/distribution/list'
import type { Hex } from '@nexus/kit/canonical'
import { formatUtcSeconds } from '@nexus/kit/time'
import { DAY, EVERY_PASS, eventsOf, HOUR, type Job, type Plan, type Step, sourceOf, type View } from '../tasks/job.ts'
import { holderOf, type KnownList, type KnownLists } from './known-lists.ts'
import { balanceCall, lower, type Token, type Tokens } from './tokens.ts'

export interface ListsDeps {
  /** The DistributionFactory. */
  factory: Hex
  lists: KnownLists
  tokens: Tokens
  /** Distributions that other keepers serve: a missing file is no alarm. */
  ignored: readonly Hex[]
  /** Told when households of a list may have been paid. */
  onClaimed(): void
}

const KIND = 'list'
/** Lists that were opened on chain. Strangers can open any number, so they have a job of their own. */
const OPENED = 'opened-list'
/** Batches whose due is read in one look. */
const MAX_BATCHES = 20

/** What is known of a list while its distribution's sums stay the same. It spares reads, and may be lost. */
interface Memory {
  /** Of the collected sum, and of reorgs. */
  stamp: string
  /** The batch that the next look begins with. */
  cursor: number
  /** By batch, as last read. */
  due: Map<number, { assets: bigint; households: number; balance: bigint }>
}

const householdsText = (count: number) => (count === 1 ? '1 household' : `${count} households`)

const restStep = (distribution: Hex, token: Token, assets: bigint, file: string): Step => ({
  key: `send-rest:${distribution}:${assets}`,
  call: { address: distribution, abi: distributionAbi, functionName: 'sendRest', args: [token.address] },
  what: `send the rest of list ${distribution}, ${token.text(assets)}, to the commons`,
  command: `nexus distribution rest --list ${file}`,
  budget: 'covers',
  weight: 0,
})

async function balancesOf(view: View, asset: Hex, distribution: Hex, holder: Hex) {
  const [waiting, unclaimed] = await Promise.all([
    view.read<bigint>(balanceCall(asset, holder)),
    view.read<bigint>(balanceCall(asset, distribution)),
  ])
  return { waiting, unclaimed }
}

/** Opens, collects and claims for the lists in the keeper's folder, and sends the rest to the commons when claims have ended. */
export function createListsJob({ factory, lists, tokens, onClaimed }: ListsDeps): Job {
  const memories = new Map<Hex, Memory>()

  /** Reads the next batches that are unknown, or that had something due before money last left the distribution. */
  async function readBatches(view: View, { distribution, list }: KnownList, collected: bigint, balance: bigint) {
    const stamp = `${collected} ${view.reorgs}`
    const last = memories.get(distribution)
    const memory: Memory = last?.stamp === stamp ? last : { stamp, cursor: last?.cursor ?? 0, due: new Map() }
    memories.set(distribution, memory)
    const count = Math.ceil(list.entries.length / MAX_BATCH)
    const stale = Array.from({ length: count }, (_, n) => (memory.cursor + n) % count).filter(batch => {
      const known = memory.due.get(batch)
      return !known || (known.assets > 0n && known.balance !== balance)
    })
    const batches = stale.slice(0, MAX_BATCHES)
    await Promise.all(
      batches.map(async batch => {
        const first = batch * MAX_BATCH
        const amounts = await Promise.all(
          list.entries.slice(first, first + MAX_BATCH).map(({ weight }, n) =>
            view.read<bigint>({
              address: distribution,
              abi: distributionAbi,
              functionName: 'dueOf',
              args: [BigInt(first + n), weight],
            }),
          ),
        )
        const assets = amounts.reduce((sum, one) => sum + one, 0n)
        memory.due.set(batch, { assets, households: amounts.filter(one => one > 0n).length, balance })
      }),
    )
    memory.cursor = stale[MAX_BATCHES] ?? 0
    return { due: [...memory.due].filter(([, { assets }]) => assets > 0n), hasMore: stale.length > MAX_BATCHES }
  }

  async function planClaims(view: View, known: KnownList, token: Token, unclaimed: bigint): Promise<Plan> {
    const { distribution, list, file } = known
    const call = { address: distribution, abi: distributionAbi, functionName: 'collected' }
    const [collected] = await view.read<readonly [bigint, number]>(call)
    const { due, hasMore } = await readBatches(view, known, collected, unclaimed)
    const command = `nexus distribution claim --list ${file}`
    const owed = due.filter(([, { assets, households }]) => assets >= token.minAssets * BigInt(households))
    const steps = owed
      .filter(([, { balance }]) => balance === unclaimed)
      .slice(0, MAX_BATCHES)
      .map(([batch, { assets, households }]): Step => {
        const first = batch * MAX_BATCH
        const claim = claimOf(list, first, Math.min(MAX_BATCH, list.entries.length - first))
        return {
          key: `claim:${distribution}:${first}:${collected}:${assets}`,
          call: claimCall(distribution, claim),
          what: `pay ${token.text(assets)} to ${householdsText(households)} of ${file}`,
          command,
        }
      })
    const households = owed.reduce((sum, [, one]) => sum + one.households, 0)
    const end = formatUtcSeconds(list.terms.claimsEndAt)
    const message = `${householdsText(households)} of ${file} did not get the payout, and claims end at ${end}. If the token refuses an account, nobody can pay it. To see what is left: ${command} --dry-run`
    const why = `they get less than ${token.text(token.minAssets)} each (gas.minTokens)`
    return {
      steps,
      overdue: owed.length > 0 ? [{ code: 'payout-late', message, afterSeconds: HOUR }] : [],
      skipped: due.length > owed.length ? [{ what: `pay some households of ${file}`, why, command }] : [],
      lookAt: hasMore ? view.head.timestamp : EVERY_PASS,
    }
  }

  /** The next step of a list that holds money. */
  async function planMoney(view: View, known: KnownList, waiting: bigint, unclaimed: bigint): Promise<Plan> {
    const { distribution, list, file } = known
    const now = view.head.timestamp
    const token = await tokens.get(view, list.terms.asset)
    const [probe] = await view.simulate([{ address: distribution, abi: distributionAbi, functionName: 'holder' }])
    const isOpen = probe?.ok === true
    const command = `nexus distribution claim --list ${file}`
    const open: Step = {
      key: `open-list:${distribution}`,
      call: { address: factory, abi: distributionFactoryAbi, functionName: 'open', args: [structOf(list.terms)] },
      what: `open ${file}`,
      command,
    }
    if (now >= list.terms.claimsEndAt)
      return { steps: [isOpen ? restStep(distribution, token, waiting + unclaimed, file) : open], lookAt: now + DAY }

    const what = `collect ${token.text(waiting)} for ${file}`
    // Anyone can send dust to the holder, and each collection means one more claim for every household.
    if (waiting >= token.minAssets * BigInt(list.entries.length)) {
      const collect: Step = {
        key: `collect-list:${distribution}:${view.head.number}`,
        call: { address: distribution, abi: distributionAbi, functionName: 'collect' },
        what,
        command,
      }
      const message = `${token.text(waiting)} were paid to ${file}, and its households have not received them. Anyone with the file can pay them: ${command}`
      const overdue = [{ code: 'payout-late', message, afterSeconds: HOUR }]
      return { steps: [isOpen ? collect : open], overdue, lookAt: EVERY_PASS }
    }
    const claims = isOpen && unclaimed > 0n ? await planClaims(view, known, token, unclaimed) : {}
    const why = `its households would get less than ${token.text(token.minAssets)} each (gas.minTokens)`
    const dust = waiting > 0n ? [{ what, why, command }] : []
    return { lookAt: EVERY_PASS, ...claims, skipped: [...(claims.skipped ?? []), ...dust] }
  }

  /** A plan without steps holds as long as the balances do. */
  const seen = new Map<Hex, { state: string; plan: Plan; isTold: boolean }>()

  async function plan(id: string, view: View): Promise<Plan> {
    const known = lists.get(id)
    if (!known) return {}
    const { distribution, holder, list, file } = known
    const now = view.head.timestamp
    const { waiting, unclaimed } = await balancesOf(view, list.terms.asset, distribution, holder)
    const hasEnded = now >= list.terms.claimsEndAt
    const state = `${waiting} ${unclaimed} ${view.reorgs} ${hasEnded} ${file}`
    const last = seen.get(distribution)
    if (last?.state === state && last.plan.lookAt === EVERY_PASS && !last.plan.steps?.length) return last.plan
    const result =
      waiting + unclaimed > 0n
        ? await planMoney(view, known, waiting, unclaimed)
        : { lookAt: hasEnded ? now + DAY : EVERY_PASS }
    // Claims are over when none is left, or when those that are left change nothing.
    const isSame = last?.state === state
    const isTold = isSame || !result.steps?.length
    if (isTold && !(isSame && last.isTold)) onClaimed()
    seen.set(distribution, { state, plan: result, isTold })
    return result
  }

  return { kind: KIND, refresh: lists.changed, plan }
}

/** Watches the lists that were opened on chain and that the keeper has no file for. */
export function createOpenedListsJob({ factory, lists, tokens, ignored }: ListsDeps, pools: Hex | undefined): Job {
  const byHolder = new Map<Hex, Hex>()

  async function plan(id: string, view: View): Promise<Plan> {
    const [terms] = view.values(OPENED, id)
    const distribution = lower(id)
    if (!terms || lists.get(id) || ignored.includes(distribution)) return {}
    const [asset = '', depth, endAt] = terms.split(' ')
    if (!tokens.isListed(lower(asset))) return {}
    const now = view.head.timestamp
    const holder = holderOf(distribution)
    byHolder.set(holder, distribution)
    const { waiting, unclaimed } = await balancesOf(view, lower(asset), distribution, holder)
    const assets = waiting + unclaimed
    const token = await tokens.get(view, lower(asset))
    if (now >= Number(endAt))
      return assets >= token.minAssets ? { steps: [restStep(distribution, token, assets, 'FILE')] } : {}
    // A tree of this depth has more than half of its places filled.
    if (assets < token.minAssets * (2n ** BigInt(depth ?? 0) / 2n + 1n)) return { lookAt: now + DAY }
    const message = `${token.text(assets)} wait for the households of list ${distribution} (holder ${holder}), and the keeper has no file for it. Copy its list.json to ${lists.folder} before ${formatUtcSeconds(Number(endAt))}, when the money goes to the commons. If it is not yours, add its address to ignoredLists`
    return { overdue: [{ code: 'list-missing', message, afterSeconds: HOUR }], lookAt: now + HOUR }
  }

  const opened = sourceOf('lists', factory, eventsOf(distributionFactoryAbi, 'DistributionOpened'), ({ args }) => [
    { kind: OPENED, id: lower(args.distribution), value: `${args.asset} ${args.depth} ${args.claimsEndAt}` },
  ])
  // Other payments to a holder are found by the daily look.
  const paid =
    pools &&
    sourceOf('paid-lists', pools, eventsOf(coverPoolsAbi, 'Collected'), ({ args }) => {
      const id = byHolder.get(lower(args.to))
      return id ? [{ kind: OPENED, id }] : []
    })
  return { kind: OPENED, sources: paid ? [opened, paid] : [opened], refresh: lists.changed, plan }
}
