import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import type { Manifest } from '@nexus/chain/manifest'
import type { Hex } from '@nexus/kit/canonical'
import { moneyText } from '@nexus/payments/currency'
import { feedOf } from '@nexus/payments/fiat-bridge/order'
import { receiptCodeOf } from '@nexus/payments/fiat-bridge/receipt-code'
import { readTemplate } from '@nexus/payments/template'
import { readEvents } from '@nexus/runtime/events'
import type { ChainClock } from '@nexus/runtime/localchain/clock'
import { accounts } from '../accounts.ts'
import { endow } from '../commons/endow.ts'
import type { ChainEvents } from '../events.ts'
import { testToken } from '../faucet.ts'
import type { RunLayout } from '../layout.ts'
import type { PaymentsOutcome } from '../outcome.ts'
import { until } from '../poll.ts'
import type { Progress } from '../progress.ts'
import type { LocalRpc } from '../rpc.ts'
import { DAY, USD } from '../scenario.ts'
import { openShell } from '../shell.ts'
import { correctAccount, household, members } from './lists.ts'
import { programme } from './programme.ts'
import { type PaymentServices, type Provider, paymentServices } from './services.ts'

const HOUSEHOLD_ASSETS = 450n * USD
const MEMBER_ASSETS = 300n * USD
const PROVIDER_BONDS = 20_000n * USD
const WITHIN_MS = 900_000

export interface PaymentsDeps {
  rpcUrl: string
  rpc: LocalRpc
  manifest: Manifest
  layout: RunLayout
  clock: ChainClock
  events: ChainEvents
  progress: Progress
  /** That people read at their bank. */
  purpose?: string
}

type EventName = 'OrderOpened' | 'PaymentReported' | 'OrderPaid' | 'OrderReturned'

/** Makes the list of people and starts the services that pay them. They get ready while something else goes on. */
export async function preparePayments(deps: PaymentsDeps) {
  const { rpcUrl, rpc, manifest, layout, purpose } = deps
  const { bank, phones } = accounts.providers
  const byPhone: Provider = { name: 'phones', account: phones, template: 'mobile-money', rate: '129' }
  const byBank: Provider = { name: 'bank', account: bank, template: layout.payments('our-bank.json'), rate: '0.92' }
  mkdirSync(path.dirname(byBank.template), { recursive: true })
  writeFileSync(byBank.template, `${JSON.stringify(ourBank, null, 2)}\n`)
  const services = await paymentServices({ layout, rpcUrl, manifest, purpose }, [byPhone, byBank])
  await endow(rpc, [accounts.manager, bank, phones])
  const started = services.start()
  started.catch(() => {}) // whoever waits for it learns of it
  try {
    const list = await enrolEverybody(deps, byPhone, byBank)
    return { byPhone, byBank, list, services: { ...services, start: () => started } satisfies PaymentServices }
  } catch (error) {
    await services.stop()
    throw error
  }
}

/** The providers deposit their bonds, and the officer puts everybody on one list. */
async function enrolEverybody(deps: PaymentsDeps, byPhone: Provider, byBank: Provider) {
  for (const { account } of [byPhone, byBank]) {
    await testToken(deps).mint(account.address, PROVIDER_BONDS)
    await openShell(deps).send(account, `fiat deposit ${PROVIDER_BONDS}`)
  }
  const groups = [
    { provider: byPhone, people: [household], assets: HOUSEHOLD_ASSETS },
    { provider: byBank, people: members, assets: MEMBER_ASSETS },
  ]
  return programme(deps).enrol(groups, (await deps.clock.nowSeconds()) + 730 * DAY)
}

/** The cooperative passes a part of its payout on to the list. */
export async function passPayoutOn(deps: PaymentsDeps, holder: Hex): Promise<void> {
  const [cooperative] = accounts.holders
  const { address, abi } = testToken(deps)
  const assets = HOUSEHOLD_ASSETS + BigInt(members.length) * MEMBER_ASSETS
  await deps.rpc.send(cooperative, { address, abi, functionName: 'transfer', args: [holder, assets] })
}

/** Money that was sent to the list reaches people: a household on its phone, and forty members of a cooperative in their bank accounts. */
export async function payPeople(
  deps: PaymentsDeps,
  { byPhone, byBank, list, services }: Awaited<ReturnType<typeof preparePayments>>,
): Promise<PaymentsOutcome> {
  const { rpc, manifest, layout, clock, events, progress } = deps
  const { importPeople, dueOrders, order } = programme(deps)
  const { chainId, fiatOrders } = manifest
  if (!fiatOrders) throw new Error('the manifest has no payments to banks and phones')
  const orders = { address: fiatOrders, abi: fiatOrdersAbi } as const
  const feeds = [byPhone, byBank].map(({ account }) => feedOf(chainId, fiatOrders, account.address))
  const everybody = 1 + members.length
  const eventsNamed = async (eventName: EventName) =>
    readEvents(rpc.client, { ...orders, eventName, fromBlock: BigInt(manifest.deployedAtBlock), strict: true })
  const reach = (eventName: EventName, count: number) =>
    until(async () => (await eventsNamed(eventName)).length >= count || undefined, {
      what: `${count} × ${eventName}`,
      withinMs: WITHIN_MS,
    })

  /** Waits until the payment committee has answered for everybody. @returns when nobody can dispute it any more */
  async function answered(): Promise<number> {
    return until(
      async () => {
        const anchors = (await events.anchors()).filter(({ feedId }) => feeds.includes(feedId))
        const answers = anchors.reduce((sum, { value }) => sum + value, 0n)
        return answers === BigInt(everybody) ? Math.max(...anchors.map(({ finalAt }) => finalAt)) : undefined
      },
      { what: `answers for ${everybody} people`, withinMs: WITHIN_MS },
    )
  }

  progress.chapter('Payments: from tokens to a phone and forty bank accounts')
  const due = await progress.step('the keeper claims the share of everybody on the list, and prepares the orders', () =>
    dueOrders(list, everybody, WITHIN_MS),
  )
  const [toPhone] = await progress.step(
    'an officer signs payments to a household and to the members of a cooperative; a manager approves them',
    async say => {
      const signed = [...(await order(byPhone, 'orders-phones', due)), ...(await order(byBank, 'orders-bank', due))]
      say(`${signed.length} people; the chain knows no name and no number`)
      return signed
    },
  )
  await progress.step('the bank refuses an account that does not exist; it is corrected, and paid', async () => {
    await services.start()
    // One is refused, and the answer to another is lost. Money is given back after the bank says "refused" again the next day.
    await reach('PaymentReported', everybody - 2)
    await services.passDay()
    await reach('OrderReturned', 1)
    const corrected = members.slice(0, 1).map(first => ({ ...first, to: correctAccount }))
    await importPeople({ provider: byBank, people: corrected, assets: MEMBER_ASSETS })
    await order(byBank, 'correction')
  })
  await progress.step(
    'the bank’s answer to another payment is lost: its statement shows that it was made',
    async () => {
      await services.passDay()
      await reach('PaymentReported', everybody)
    },
  )
  await progress.step(
    'five operators compare the payments with the bank, and the providers get the tokens',
    async () => {
      await clock.moveTo(await answered())
      await reach('OrderPaid', everybody)
      await services.passDay()
    },
  )
  await services.stop()
  const [opened, reported, paid, returned] = await Promise.all([
    eventsNamed('OrderOpened'),
    eventsNamed('PaymentReported'),
    eventsNamed('OrderPaid'),
    eventsNamed('OrderReturned'),
  ])
  const receipt = opened.find(({ args }) => args.orderId === toPhone?.orderId)
  const report = reported.find(({ args }) => args.orderId === toPhone?.orderId)
  if (!toPhone || !receipt || !report) throw new Error('the household has no order')
  const { timestamp } = await rpc.client.getBlock({ blockNumber: report.blockNumber })
  return {
    people: everybody,
    paid: paid.length,
    returned: returned.length,
    bankTransfers: transfersIn(layout.payments('bank', 'out')),
    household: {
      money: moneyText(toPhone.order.amount, readTemplate(byPhone.template).currency),
      receipt: receiptCodeOf(receipt.blockNumber, toPhone.orderId),
      paidAt: Number(timestamp),
    },
  }
}

const ourBank = {
  kind: 'iso20022',
  title: 'Relief account',
  currency: 'EUR',
  debtor: {
    name: 'Example Relief Fund',
    account: 'DE02 1203 0000 0000 2020 51',
    bic: 'BYLADEM1001',
    town: 'Berlin',
    country: 'DE',
  },
}

/** The number of payments from the account, by the bank's own statements. */
function transfersIn(folder: string): number {
  const statements = readdirSync(folder).filter(name => name.includes('statement'))
  return statements.reduce((sum, name) => {
    const text = readFileSync(path.join(folder, name), 'utf8')
    return sum + [...text.matchAll(/<EndToEndId>/g)].length
  }, 0)
}
