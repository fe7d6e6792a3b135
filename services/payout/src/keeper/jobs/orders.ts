import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import type { DueOrders } from '@nexus/cover/terms/distribution/fiat'
import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { DAY, HOUR } from '@nexus/kit/time'
import {
  type ContractFunctionArgs,
  decodeAbiParameters,
  encodeAbiParameters,
  encodeFunctionData,
  getAbiItem,
} from 'viem'
import { eventsOf, type Job, type KeeperCall, type Overdue, type Plan, sourceOf, type View } from '../tasks/job.ts'
import type { KnownList, KnownLists } from './known-lists.ts'
import { type Officers, REMINDER_SECONDS } from './officers.ts'
import { ROUNDING_TOKENS, readWaiting } from './runs.ts'
import { balanceCall, lower, type Token, type Tokens } from './tokens.ts'

export interface OrdersDeps {
  chainId: number
  /** The FiatOrders contract. */
  fiatOrders: Hex
  payoutRuns?: Hex | undefined
  /** Where the files for `nexus fiat order --due` go. */
  folder: string
  lists: KnownLists
  tokens: Tokens
  officers: Pick<Officers, 'notify'>
}

type FiatRecipients = NonNullable<KnownList['list']['fiat']>
type Order = ContractFunctionArgs<typeof fiatOrdersAbi, 'nonpayable', 'giveBack'>[0]
interface Running {
  orderId: Hex
  order: Order
  isSent: boolean
  /** From when anyone can give its money back to the person. */
  returnableAt: number
}

/** A provider owes this for a "paid" that was corrected. */
interface Debt {
  orderId: Hex
  order: Order
  assets: bigint
}

export const ORDERS = 'orders'
/** Not a job: the orders of each recipient are recorded under it. */
const OF_RECIPIENT = 'recipient'
const [OPEN, SENT, RETURNED] = [1, 2, 4]
/** As SILENT_SECONDS and REPORTED_SECONDS of the contract. */
const [SILENT_SECONDS, REPORTED_SECONDS] = [30 * DAY, 90 * DAY]
/** Both count from when the households were first owed money. */
const [LATE_ORDER_SECONDS, LATE_PAYMENT_SECONDS] = [2 * DAY, 7 * DAY]
const MAX_BATCH = 50

const orderParameters = getAbiItem({ abi: fiatOrdersAbi, name: 'giveBack' }).inputs
const events = eventsOf(fiatOrdersAbi, 'OrderOpened', 'OrderPaid', 'OrderReturned', 'DebtChanged')
const peopleText = (count: number) => (count === 1 ? '1 person' : `${count} people`)
const worthOrdering = (owed: readonly Owed[], token: Token) =>
  owed.filter(({ assets }) => assets >= token.minAssets && token.wholeTokens(assets) >= ROUNDING_TOKENS)

/**
 * Prepares the payments of lists to banks and phones, and watches them until they are paid. It signs no order, and knows people only by
 * salted hashes.
 */
export function createOrdersJob(deps: OrdersDeps): Job {
  const { chainId, fiatOrders, payoutRuns, folder, lists, tokens, officers } = deps
  const contract = { address: fiatOrders, abi: fiatOrdersAbi } as const
  /** By recipient and token: the list that answers for it. One person can be on the lists of several seasons. */
  let owners = new Map<string, Hex>()
  /** By order: its list. */
  const listOfOrder = new Map<Hex, Hex>()
  const ownerKey = (recipientId: Hex, asset: Hex) => `${recipientId} ${lower(asset)}`

  function refresh(): string[] {
    if (lists.changed().length === 0) return []
    const all = lists.all().sort((a, b) => a.list.terms.claimsEndAt - b.list.terms.claimsEndAt)
    owners = new Map(
      all.flatMap(({ list, distribution }) =>
        [...(list.fiat?.recipients ?? [])].map(({ recipientId }) => [
          ownerKey(recipientId, list.terms.asset),
          distribution,
        ]),
      ),
    )
    return [...new Set([...lists.changed(), ...owners.values()])]
  }

  /** The contract that has a list's accounts. Both have the same `accountOf`. */
  async function findContract(view: View, { file }: KnownList, { recipients: [first] }: FiatRecipients): Promise<Hex> {
    for (const address of payoutRuns ? [payoutRuns, fiatOrders] : [fiatOrders]) {
      const call = { ...contract, address, functionName: 'accountOf', args: [first?.recipientId] }
      if (lower(await view.read<Hex>(call)) === first?.account) return address
    }
    throw inputError(
      'wrong-contract',
      `the accounts of ${file} are not those of chain.fiatOrders, ${fiatOrders}, or of chain.payoutRuns`,
    )
  }

  /** Contracts of earlier releases refuse the question: they know no debts. */
  async function readDebts(view: View, returned: readonly Omit<Debt, 'assets'>[]): Promise<Debt[]> {
    if (returned.length === 0) return []
    const calls = returned.map(({ orderId }) => ({ ...contract, functionName: 'unpaidOf', args: [orderId] }))
    const answers = await view.simulate<bigint>(calls)
    return returned.flatMap((one, n) => {
      const answer = answers[n]
      return answer?.ok && answer.result > 0n ? [{ ...one, assets: answer.result }] : []
    })
  }

  async function repaySteps(view: View, debts: readonly Debt[], file: string): Promise<KeeperCall[]> {
    if (debts.length === 0) return []
    const calls = debts.map(({ order }) => ({ ...contract, functionName: 'repay', args: [order] }) as const)
    const answers = await view.simulate(calls)
    const data = calls
      .filter((_, n) => answers[n]?.ok)
      .slice(0, MAX_BATCH)
      .map(call => encodeFunctionData(call))
    const first = debts.find((_, n) => answers[n]?.ok)
    if (!first) return []
    return [
      {
        key: `repay:${first.orderId}:${first.assets}`,
        call: { ...contract, functionName: 'multicall', args: [data] },
        what: `collect what a provider owes for ${data.length} orders of ${file}`,
        command: 'nexus fiat recover',
        budget: 'covers', // a provider can pay in dust
        weight: 1,
      },
    ]
  }

  async function readOrders(view: View, distribution: Hex, recipientId: Hex, asset: Hex) {
    const returned: Omit<Debt, 'assets'>[] = []
    const found = await Promise.all(
      view.values(OF_RECIPIENT, recipientId).map(async (value): Promise<Running[]> => {
        const [orderId, data] = value.split(' ') as [Hex, Hex] // as the source wrote it
        const [order] = decodeAbiParameters(orderParameters, data)
        if (lower(order.asset) !== lower(asset)) return []
        listOfOrder.set(orderId, distribution)
        const call = { ...contract, functionName: 'progressOf', args: [orderId] }
        const [state, , isReported] = await view.read<readonly [number, boolean, boolean]>(call)
        if (state === RETURNED) returned.push({ orderId, order })
        if (state !== OPEN && state !== SENT) return []
        const wait = isReported ? REPORTED_SECONDS : SILENT_SECONDS
        const returnableAt = state === OPEN ? order.sendBy : order.answerBy + wait
        return [{ orderId, order, isSent: state === SENT, returnableAt }]
      }),
    )
    return { running: found.flat(), returned }
  }

  /** Gives the money of abandoned orders back to the people, so that it can be ordered again. */
  async function returnSteps(view: View, running: readonly Running[], file: string): Promise<KeeperCall[]> {
    const due = running.filter(({ returnableAt }) => returnableAt <= view.head.timestamp).slice(0, MAX_BATCH)
    const calls = due.map(({ order }) => ({ ...contract, functionName: 'giveBack', args: [order] }) as const)
    const answers = await view.simulate(calls) // earlier contracts give back less
    const data = calls.filter((_, n) => answers[n]?.ok).map(call => encodeFunctionData(call))
    if (data.length === 0) return []
    return [
      {
        key: `give-back:${due.find((_, n) => answers[n]?.ok)?.orderId}`,
        call: { ...contract, functionName: 'multicall', args: [data] },
        what: `take back ${data.length} orders of ${file} from a provider that is late`,
        command: 'nexus fiat recover',
      },
    ]
  }

  function writeDue(file: string, due: DueOrders): void {
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    writeFileSync(`${file}.part`, `${JSON.stringify(due, null, 2)}\n`)
    renameSync(`${file}.part`, file)
  }

  /** Writes who is owed how much, and tells both officers. @returns the same in words, if anybody is owed money */
  function prepare(known: KnownList, fiat: FiatRecipients, token: Token, owed: Owed[], now: number, at: Hex) {
    const { distribution } = known
    const { initiator, approver } = fiat
    const file = path.join(folder, `${distribution}.json`)
    const total = owed.reduce((sum, { assets }) => sum + assets, 0n)
    if (owed.length === 0) {
      rmSync(file, { force: true })
      officers.notify(distribution, '0', [], now)
      return undefined
    }
    writeDue(file, {
      version: 1,
      chainId,
      contract: at,
      distribution,
      asset: lower(token.address),
      initiator,
      approver,
      owed: owed.map(({ recipientId, assets }) => ({ recipientId, assets: `${assets}` })),
    })
    const people = at === payoutRuns ? 'the people' : peopleText(owed.length)
    const what = `${token.text(total)} wait to be paid to ${people} of ${path.basename(known.file)}, by bank or phone`
    const order = `nexus fiat order --approver ${approver} --asset ${lower(token.address)} --provider PROVIDER --template TEMPLATE --rate RATE --out orders.json`
    const approve = 'nexus fiat approve orders.json'
    officers.notify(
      distribution,
      `${total}`,
      [
        { to: initiator, message: `${what}. Sign the orders, and give the file to ${approver}: ${order}` },
        { to: approver, message: `${what}. When ${initiator} has signed the orders, approve them: ${approve}` },
      ],
      now,
    )
    return `${what}. The officer ${initiator} signs the orders: ${order} --due ${file}. Then the manager ${approver} runs: ${approve}`
  }

  /** The job for runs takes the steps. This tells the officers, and raises the alarms. */
  async function planRuns(view: View, known: KnownList, fiat: FiatRecipients, token: Token, at: Hex): Promise<Plan> {
    const now = view.head.timestamp
    const accounts = await Promise.all(
      [...fiat.recipients].map(async one => ({ ...one, ...(await readWaiting(view, at, token, one)) })),
    )
    const due = prepare(known, fiat, token, worthOrdering(accounts, token), now, at)
    const overdue: Overdue[] = due ? [{ code: 'orders-due', message: due, afterSeconds: 0 }] : []
    const [first] = accounts.flatMap(({ running }) => running)
    if (first) {
      const message = `run ${first.runId} of ${path.basename(known.file)} has lines that are not confirmed as paid. Ask the provider ${first.run.provider}; nexus fiat show says how far each is`
      overdue.push({ code: 'payout-late', message, afterSeconds: now >= first.run.answerBy ? 0 : LATE_PAYMENT_SECONDS })
    } else if (due) overdue.push({ code: 'payout-late', message: due, afterSeconds: LATE_ORDER_SECONDS })
    return { overdue, lookAt: now + (overdue.length > 0 ? REMINDER_SECONDS : 7 * DAY) }
  }

  async function plan(id: string, view: View): Promise<Plan> {
    const known = lists.get(id)
    const fiat = known?.list.fiat
    if (!known || !fiat) return {}
    const { distribution, file } = known
    const { asset } = known.list.terms
    const now = view.head.timestamp
    const [token, at] = await Promise.all([tokens.get(view, asset), findContract(view, known, fiat)])
    const own = [...fiat.recipients].filter(
      ({ recipientId }) => owners.get(ownerKey(recipientId, asset)) === distribution,
    )
    if (at === payoutRuns) return planRuns(view, known, { ...fiat, recipients: own }, token, at)
    const people = await Promise.all(
      own.map(async ({ account, recipientId }) => {
        const [arrived, kept, orders] = await Promise.all([
          view.read<bigint>(balanceCall(asset, account)),
          view.read<bigint>({ ...contract, functionName: 'owedOf', args: [recipientId, asset] }),
          readOrders(view, distribution, recipientId, asset),
        ])
        return { recipientId, assets: arrived + kept, ...orders }
      }),
    )
    const running = people.flatMap(person => person.running)
    const due = prepare(known, fiat, token, worthOrdering(people, token), now, at)

    const overdue: Overdue[] = []
    if (due) overdue.push({ code: 'orders-due', message: due, afterSeconds: 0 })
    const [first] = running
    if (first) {
      const isPastDeadline = running.some(({ order, isSent }) => isSent && now >= order.answerBy)
      const message = `${running.length} approved orders of ${path.basename(file)} are not confirmed as paid. Ask the provider ${first.order.provider}; nexus fiat show says how far each is`
      overdue.push({ code: 'payout-late', message, afterSeconds: isPastDeadline ? 0 : LATE_PAYMENT_SECONDS })
    } else if (due) overdue.push({ code: 'payout-late', message: due, afterSeconds: LATE_ORDER_SECONDS })
    const debts = await readDebts(
      view,
      people.flatMap(person => person.returned),
    )
    if (debts[0]) {
      const total = token.text(debts.reduce((sum, { assets }) => sum + assets, 0n))
      const message = `providers owe ${total} for ${debts.length} orders of ${path.basename(file)} that were not paid after all. Ask ${debts[0].order.provider} to deposit it: nexus fiat deposit`
      overdue.push({ code: 'provider-in-debt', message, afterSeconds: HOUR })
    }
    const deadlines = running.flatMap(({ order, returnableAt }) => [order.answerBy, returnableAt])
    const latest = now + (debts.length > 0 ? HOUR : overdue.length > 0 ? REMINDER_SECONDS : 7 * DAY)
    return {
      steps: [...(await returnSteps(view, running, file)), ...(await repaySteps(view, debts, file))],
      overdue,
      lookAt: deadlines.reduce((next, at) => (at > now ? Math.min(next, at) : next), latest),
    }
  }

  const source = sourceOf('fiat-orders', fiatOrders, events, ({ eventName, args }) => {
    const isNew = eventName === 'OrderOpened'
    const id = isNew ? owners.get(ownerKey(args.recipientId, args.order.asset)) : listOfOrder.get(args.orderId)
    const wake = id ? [{ kind: ORDERS, id }] : []
    if (!isNew) return wake
    const value = `${args.orderId} ${encodeAbiParameters(orderParameters, [args.order])}`
    return [...wake, { kind: OF_RECIPIENT, id: args.recipientId, value }]
  })
  return { kind: ORDERS, sources: [source], refresh, plan }
}

interface Owed {
  recipientId: Hex
  assets: bigint
}
