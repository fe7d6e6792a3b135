import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Manifest } from '@nexus/chain/manifest'
import { orderIdOf } from '@nexus/cover/runs/order'
import { toOrder } from '@nexus/cover/runs/run'
import type { Hex } from '@nexus/kit/canonical'
import { DAY } from '@nexus/kit/time'
import { moneyText } from '@nexus/payments/formats/currency'
import { receiptCodeOf } from '@nexus/payments/formats/orders/receipt-code'
import { readTemplate } from '@nexus/payments/formats/template'
import type { ChainClock } from '@nexus/runtime/localchain/clock'
import { accounts } from '../accounts.ts'
import { endow } from '../commons/endow.ts'
import type { ChainEvents } from '../events.ts'
import { amount, testToken } from '../faucet.ts'
import type { RunLayout } from '../layout.ts'
import type { PaymentsOutcome } from '../outcome.ts'
import type { Progress } from '../progress.ts'
import type { LocalRpc } from '../rpc.ts'
import { USD } from '../scenario.ts'
import { openShell } from '../shell.ts'
import { correctAccount, household, members } from './lists.ts'
import { programme } from './programme.ts'
import { type Provider, paymentServices } from './services.ts'
import { WITHIN_MS, watchRuns } from './watch-runs.ts'

const HOUSEHOLD_ASSETS = 450n * USD
const MEMBER_ASSETS = 300n * USD
const PROVIDER_BONDS = 20_000n * USD
const TOTAL_ASSETS = HOUSEHOLD_ASSETS + BigInt(members.length) * MEMBER_ASSETS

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

/** Starts the services that pay people, and makes their list. */
export async function preparePayments(deps: PaymentsDeps) {
  const { rpcUrl, rpc, manifest, layout, purpose } = deps
  const { bank, phones } = accounts.providers
  const byPhone: Provider = { name: 'phones', account: phones, template: 'mobile-money', rate: '129' }
  const byBank: Provider = { name: 'bank', account: bank, template: layout.payments('our-bank.json'), rate: '0.92' }
  mkdirSync(path.dirname(byBank.template), { recursive: true })
  writeFileSync(byBank.template, `${JSON.stringify(ourBank, null, 2)}\n`)
  const services = await paymentServices({ layout, rpcUrl, manifest, purpose, inRuns: true }, [byPhone, byBank])
  await endow(rpc, [accounts.manager, bank, phones])
  try {
    await services.start() // the operators store the list
    return { byPhone, byBank, list: await enrolEverybody(deps, byPhone, byBank), services }
  } catch (error) {
    await services.stop()
    throw error
  }
}

/** The providers deposit their bonds, and the officer puts everybody on one list. */
async function enrolEverybody(deps: PaymentsDeps, byPhone: Provider, byBank: Provider) {
  for (const { account } of [byPhone, byBank]) {
    await testToken(deps).mint(account.address, PROVIDER_BONDS)
    await openShell(deps).send(account, ['fiat', 'deposit', amount(PROVIDER_BONDS)])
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
  await deps.rpc.send(cooperative, { address, abi, functionName: 'transfer', args: [holder, TOTAL_ASSETS] })
}

/** Money that was sent to the list reaches people: a household on its phone, and forty members of a cooperative in their bank accounts. */
export async function payPeople(
  deps: PaymentsDeps,
  { byPhone, byBank, list, services }: Awaited<ReturnType<typeof preparePayments>>,
): Promise<PaymentsOutcome> {
  const { rpc, manifest, layout, progress } = deps
  const { importPeople, dueOrders, order } = programme(deps)
  const runs = watchRuns(deps)
  const everybody = 1 + members.length

  progress.chapter('Payments: from tokens to a phone and forty bank accounts')
  const due = await progress.step('the keeper claims the share of everybody on the list, and prepares the orders', () =>
    dueOrders(list, [byPhone, byBank].length, WITHIN_MS),
  )
  await progress.step(
    'an officer signs payments to a household and to the members of a cooperative; a manager approves them',
    async say => {
      const people = (await order(byPhone, 'orders-phones', due)) + (await order(byBank, 'orders-bank', due))
      say(`${people} people in two runs; the chain knows no name and no number`)
    },
  )
  await progress.step('the bank refuses an account that does not exist; it is corrected, and paid', async () => {
    // One is refused, and the answer to another is lost. Money is given back after the bank says "refused" again the next day.
    await runs.reported(TOTAL_ASSETS - 2n * MEMBER_ASSETS)
    await services.passDay()
    await runs.returned(1)
    const corrected = members.slice(0, 1).map(first => ({ ...first, to: correctAccount }))
    await importPeople({ provider: byBank, people: corrected, assets: MEMBER_ASSETS })
    await order(byBank, 'correction')
  })
  await progress.step(
    'the bank’s answer to another payment is lost: its statement shows that it was made',
    async () => {
      await services.passDay()
      await runs.reported(TOTAL_ASSETS)
    },
  )
  await progress.step(
    'five operators compare the payments with the bank, and the providers get the tokens',
    async () => {
      await runs.confirmed(everybody)
      await services.passDay()
    },
  )
  const [[toPhone], reports, paid, returned] = await Promise.all([
    runs.readAll(),
    runs.readReports(),
    runs.count('paid'),
    runs.count('returned'),
  ])
  await services.stop()
  const [line] = toPhone?.lines ?? []
  const report = reports.find(({ args }) => args.runId === toPhone?.runId)
  if (!toPhone || !line || !report) throw new Error('the household has no line')
  const orderId = orderIdOf(manifest.chainId, runs.contract.address, toOrder(toPhone.run, line))
  const { timestamp } = await rpc.client.getBlock({ blockNumber: report.blockNumber })
  return {
    people: everybody,
    paid,
    returned,
    bankTransfers: transfersIn(layout.payments('bank', 'out')),
    household: {
      money: moneyText(line.amount, readTemplate(byPhone.template).currency),
      receipt: receiptCodeOf(toPhone.opened.blockNumber, orderId, line.number),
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
