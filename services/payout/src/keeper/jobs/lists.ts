import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { distributionAbi } from '@nexus/chain/abi/Distribution'
import { distributionFactoryAbi } from '@nexus/chain/abi/DistributionFactory'
import { claimCall, MAX_BATCH } from '@nexus/cover/onchain/distribution/calls'
import { claimsEndFor, LATE_CLAIM_SECONDS } from '@nexus/cover/onchain/distribution/claim-window'
import { structOf } from '@nexus/cover/onchain/distribution/read'
import { claimOf } from '@nexus/cover/terms/distribution/list'
import type { Hex } from '@nexus/kit/canonical'
import { DAY, formatUtcSeconds, HOUR } from '@nexus/kit/time'
import { EVERY_PASS, eventsOf, type Job, type KeeperCall, type Plan, sourceOf, type View } from '../tasks/job.ts'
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
/** While money stays in a distribution, what is due is read again after this time, and then daily. */
const RECHECK_SECONDS = 60

/** What is known of a list while its distribution's sums stay the same. It spares reads, and may be lost. */
interface Memory {
  /** Of the collected sum, the periods that have ended, and reorgs. */
  stamp: string
  /** The batch that the next look begins with. */
  cursor: number
  /** By batch, as last read. */
  due: Map<number, { assets: bigint; households: number; balance: bigint; isExpired?: true }>
}

const householdsText = (count: number) => (count === 1 ? '1 household' : `${count} households`)

const restStep = (distribution: Hex, token: Token, assets: bigint, file: string): KeeperCall => ({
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

/** How many ends of claims have passed: `claimsEndAt`, and then one for each period of late payments. */
const endsPassed = (claimsEndAt: number, now: number): number =>
  now < claimsEndAt ? 0 : Math.floor((now - claimsEndAt) / LATE_CLAIM_SECONDS) + 1

/** With a factory of an earlier release, all claims end at `claimsEndAt`. */
async function paysLate(view: View, factory: Hex): Promise<boolean> {
  const call = { address: factory, abi: distributionFactoryAbi, functionName: 'lateClaimSeconds' }
  const [answer] = await view.simulate([call])
  return answer?.ok === true
}

/** Only for an open distribution that pays late. */
async function readWindow(view: View, distribution: Hex) {
  const call = { address: distribution, abi: distributionAbi, functionName: 'claimWindow' }
  const [, restAssets, endsAt] = await view.read<readonly [bigint, bigint, bigint]>(call)
  return { restAssets, endsAt: Number(endsAt) }
}

/** Opens, collects and claims for the lists in the keeper's folder, and sends the commons what can no longer be claimed. */
export function createListsJob({ factory, lists, tokens, onClaimed }: ListsDeps): Job {
  const memories = new Map<Hex, Memory>()

  /** Reads the next batches that are unknown or expired, or that had something due before money last left the distribution. */
  async function readBatches(view: View, { distribution, list }: KnownList, collected: bigint, balance: bigint) {
    const stamp = `${collected} ${endsPassed(list.terms.claimsEndAt, view.head.timestamp)} ${view.reorgs}`
    const last = memories.get(distribution)
    const memory: Memory = last?.stamp === stamp ? last : { stamp, cursor: last?.cursor ?? 0, due: new Map() }
    memories.set(distribution, memory)
    const count = Math.ceil(list.entries.length / MAX_BATCH)
    const stale = Array.from({ length: count }, (_, n) => (memory.cursor + n) % count).filter(batch => {
      const known = memory.due.get(batch)
      return !known || known.isExpired || (known.assets > 0n && known.balance !== balance)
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

  async function planClaims(
    view: View,
    known: KnownList,
    token: Token,
    unclaimed: bigint,
    endsAt: number,
  ): Promise<Plan> {
    const { distribution, list, file } = known
    const call = { address: distribution, abi: distributionAbi, functionName: 'collected' }
    const [collected] = await view.read<readonly [bigint, number]>(call)
    const { due, hasMore } = await readBatches(view, known, collected, unclaimed)
    const command = `nexus distribution claim --list ${file}`
    const owed = due.filter(([, { assets, households }]) => assets >= token.minAssets * BigInt(households))
    const steps = owed
      .filter(([, { balance }]) => balance === unclaimed)
      .slice(0, MAX_BATCHES)
      .map(([batch, { assets, households }]): KeeperCall => {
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
    const end = formatUtcSeconds(endsAt)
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
    const open: KeeperCall = {
      key: `open-list:${distribution}`,
      call: { address: factory, abi: distributionFactoryAbi, functionName: 'open', args: [structOf(list.terms)] },
      what: `open ${file}`,
      command,
    }
    const { claimsEndAt } = list.terms
    const isLate = now + LATE_CLAIM_SECONDS >= claimsEndAt && (await paysLate(view, factory))
    if (now >= claimsEndAt && !isLate)
      return { steps: [isOpen ? restStep(distribution, token, waiting + unclaimed, file) : open], lookAt: now + DAY }
    if (now >= claimsEndAt && !isOpen && unclaimed > 0n) return { steps: [open], lookAt: EVERY_PASS }

    const what = `collect ${token.text(waiting)} for ${file}`
    // Anyone can send dust to the holder, and each collection means one more claim for every household.
    if (waiting >= token.minAssets * BigInt(list.entries.length)) {
      const collect: KeeperCall = {
        key: `collect-list:${distribution}:${view.head.number}`,
        call: { address: distribution, abi: distributionAbi, functionName: 'collect' },
        what,
        command,
      }
      const message = `${token.text(waiting)} were paid to ${file}, and its households have not received them. Anyone with the file can pay them: ${command}`
      const overdue = [{ code: 'payout-late', message, afterSeconds: HOUR }]
      return { steps: [isOpen ? collect : open], overdue, lookAt: EVERY_PASS }
    }
    const { restAssets, endsAt } =
      isLate && isOpen ? await readWindow(view, distribution) : { restAssets: 0n, endsAt: claimsEndAt }
    const claims = isOpen && unclaimed > restAssets ? await planClaims(view, known, token, unclaimed, endsAt) : {}
    const rest = restAssets > 0n ? [restStep(distribution, token, restAssets, file)] : []
    const why = `its households would get less than ${token.text(token.minAssets)} each (gas.minTokens)`
    const dust = waiting > 0n ? [{ what, why, command }] : []
    return {
      lookAt: EVERY_PASS,
      ...claims,
      steps: [...(claims.steps ?? []), ...rest],
      skipped: [...(claims.skipped ?? []), ...dust],
    }
  }

  /** A plan without steps holds as long as the balances do. */
  const seen = new Map<Hex, { state: string; plan: Plan; isTold: boolean; recheckAt: number }>()

  async function plan(id: string, view: View): Promise<Plan> {
    const known = lists.get(id)
    if (!known) return {}
    const { distribution, holder, list, file } = known
    const now = view.head.timestamp
    const { waiting, unclaimed } = await balancesOf(view, list.terms.asset, distribution, holder)
    const state = `${waiting} ${unclaimed} ${view.reorgs} ${endsPassed(list.terms.claimsEndAt, now)} ${file}`
    const last = seen.get(distribution)
    const isSame = last?.state === state
    let recheckAt = isSame ? last.recheckAt : now + RECHECK_SECONDS
    const isRounding = unclaimed <= BigInt(list.entries.length)
    if (now >= recheckAt && !isRounding) {
      // An endpoint can answer the reads of one look from different blocks: the money is there, and nothing is due yet.
      for (const batch of memories.get(distribution)?.due.values() ?? []) batch.isExpired = true
      recheckAt = now + DAY
    } else if (isSame && last.plan.lookAt === EVERY_PASS && !last.plan.steps?.length) return last.plan
    const result = waiting + unclaimed > 0n ? await planMoney(view, known, waiting, unclaimed) : { lookAt: EVERY_PASS }
    // Claims are over when none is left, or when those that are left change nothing.
    const isTold = isSame || !result.steps?.length
    if (isTold && !(isSame && last.isTold)) onClaimed()
    seen.set(distribution, { state, plan: result, isTold, recheckAt })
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
    const token = await tokens.get(view, lower(asset))
    const claimsEndAt = Number(endAt)
    const isLate = now + LATE_CLAIM_SECONDS >= claimsEndAt && (await paysLate(view, factory))
    const { restAssets, endsAt } = isLate
      ? await readWindow(view, distribution)
      : { restAssets: now >= claimsEndAt ? waiting + unclaimed : 0n, endsAt: claimsEndAt }
    const steps =
      restAssets > 0n && restAssets >= token.minAssets ? [restStep(distribution, token, restAssets, 'FILE')] : []
    if (now >= claimsEndAt && !isLate) return { steps }
    const assets = waiting + unclaimed - restAssets
    // A tree of this depth has more than half of its places filled.
    if (assets < token.minAssets * (2n ** BigInt(depth ?? 0) / 2n + 1n)) return { steps, lookAt: now + DAY }
    const end = isLate && unclaimed === restAssets ? claimsEndFor(claimsEndAt, now) : endsAt
    const message = `${token.text(assets)} wait for the households of list ${distribution} (holder ${holder}), and the keeper has no file for it. Copy its list.json to ${lists.folder} before ${formatUtcSeconds(end)}, when the money can go to the commons. If it is not yours, add its address to ignoredLists`
    return { steps, overdue: [{ code: 'list-missing', message, afterSeconds: HOUR }], lookAt: now + HOUR }
  }

  const opened = sourceOf('lists', factory, eventsOf(distributionFactoryAbi, 'DistributionOpened'), ({ args }) => [
    { kind: OPENED, id: lower(args.distribution), value: `${args.asset} ${args.depth} ${args.claimsEndAt}` },
  ])
  // Other payments to a holder are found by the daily look.
  const paid =
    pools &&
    sourceOf('paid-lists', pools, eventsOf(coverPoolsAbi, 'Collected'), ({ args }) => {
      const known = lists.ofHolder(lower(args.to))
      if (known) return [{ kind: KIND, id: known.distribution }] // among thousands, its routine look is hours away
      const id = byHolder.get(lower(args.to))
      return id ? [{ kind: OPENED, id }] : []
    })
  return { kind: OPENED, sources: paid ? [opened, paid] : [opened], refresh: lists.changed, plan }
}
