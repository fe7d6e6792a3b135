import { existsSync } from 'node:fs'
import { planParsed } from '@nexus/actions/action'
import { amountText, assetAt } from '@nexus/actions/asset'
import { inputError } from '@nexus/kit/errors'
import { moneyText } from '@nexus/payments/formats/currency'
import { findingAdvice } from '@nexus/payments/formats/finding'
import { currencyCode } from '@nexus/payments/formats/orders/order'
import { readTemplate } from '@nexus/payments/formats/template'
import { approveOrders, type OwnRecords } from '@nexus/payments/payouts/duties/orders'
import { journalOrders } from '@nexus/payments/payouts/journal'
import { listLeftOut } from '@nexus/payments/payouts/left-out'
import { nextPartName, readOrderFile } from '@nexus/payments/payouts/order-file'
import { reviewWarnings } from '@nexus/payments/payouts/review/review'
import { requireSameRate } from '@nexus/payments/payouts/review/typed-rate'
import { reviewOrderFile } from '@nexus/payments/payouts/review-file'
import { sumPayments, withLines } from '@nexus/payments/payouts/runs/lines'
import { readRuns } from '@nexus/payments/payouts/runs/view'
import { ordersAt } from '@nexus/payments/store/onchain/contract'
import { getAddress } from 'viem'
import { ledgerOptions } from '../pay/fields.ts'
import { namesText, now, writePrivate } from '../pay/shared.ts'
import { flag, optional } from '../shared/fields.ts'
import { readJson, requireAbsent } from '../shared/files.ts'
import { rows } from '../shared/output.ts'
import { commandText } from '../shared/remedies.ts'
import { transaction } from '../shared/transaction.ts'
import { describePeople, peopleTable } from './approved-people.ts'
import { vaultOptions } from './fields.ts'
import { leftOutJson, leftOutLines } from './left-out.ts'
import { changeRows, planChanges, readOrderChanges, requireSigningKey, signChanges } from './payee-changes.ts'
import { openRegister, withProgramme } from './shared.ts'
import { unlessDone } from './unless-done.ts'

export const approve = transaction({
  description: 'Approve orders that another person signed: their money goes into escrow, and the provider can pay',
  example: 'orders.json',
  args: { file: optional('file', 'File from `nexus fiat order`') },
  options: {
    people: optional('file', 'New table (CSV) of whom it pays, for you and for the page for staff'),
    template: optional('name', 'How the provider pays, as for `nexus fiat order`, if a rule asks about the provider'),
    rate: optional(
      'number',
      'How much of the currency one token is worth, as you know it. It must be the rate of the orders, and is needed if there is none to compare with',
    ),
    payees: flag('In place of a file: sign the heirs and changed numbers that wait. It sends no transaction'),
    initiator: optional('address', 'With --payees: the account that signs the orders of these people'),
    reversed: flag(
      'Repeat confirmed payments that the provider gave back, once you have found each reversal on its statement',
    ),
    ledger: ledgerOptions.ledger,
    ...vaultOptions,
  },
  requires: ordersAt,
  actions: [approveOrders],
  async plan(input, deps) {
    const { file: name, people } = input
    if ((name === undefined) !== (input.payees === true))
      throw inputError('usage', 'give either the file from `nexus fiat order`, or --payees')
    if (name === undefined) return planChanges(input, deps)
    if (people) await requireAbsent(people)
    const file = readOrderFile(name, await readJson(name))
    const vault = await openRegister(input)
    const { network, account } = deps
    const view = file.run && (await readRuns(network))
    const records: OwnRecords = { name, vault, view }
    const context = { chain: network, account: account.address, ...records }
    const planned = await unlessDone(planParsed(context, approveOrders, { orders: file, reversed: input.reversed }))
    const [first] = planned ? withLines(planned.orders, planned.listed) : []
    if (!planned || !first)
      return { calls: [], effects: { orders: 0 }, text: 'all orders of this file were sent already' }
    const { calls, orders, listed } = planned
    const open = withLines(orders, listed)
    const template = input.template === undefined ? undefined : readTemplate(input.template)
    const review = await withProgramme(input, store =>
      reviewOrderFile({ store, vault, network }, { ...file, orders, listed }, now(), template),
    )
    const { findings, exchange } = review
    if (findings.length > 0)
      throw inputError(
        'not-allowed',
        `${name} cannot be approved. ${findings.map(findingAdvice).map(commandText).join('. ')}`,
        {
          findings,
        },
      )
    requireSameRate(review.orderedRate, input.rate)
    const changes = await readOrderChanges(input, vault, open)
    if (changes.length > 0) requireSigningKey(deps)
    const cautions = reviewWarnings(review).map(commandText)
    if (existsSync(nextPartName(name))) cautions.push(`More orders follow: approve ${nextPartName(name)} too`)
    if (people) await writePrivate(people, peopleTable(open, vault))
    const { shown, warnings, names } = describePeople(open, vault)
    const total = sumPayments(orders, listed)
    const asset = await assetAt(network, first.order.asset)
    const currency = currencyCode(first.order.currency)
    const terms = {
      ...first.recipient,
      provider: first.order.provider,
      asset,
      template: template?.currency === currency ? template : readTemplate('bank', { currency }),
    }
    const otherwise = 'this file does not pay it: ask who signed it'
    const left = await withProgramme(input, store =>
      listLeftOut({ store, vault, network }, terms, { orders, listed }, { otherwise }),
    )
    cautions.push(...left.notes)
    return {
      calls,
      async before() {
        await signChanges(input, deps, changes)
        await withProgramme(input, store => journalOrders(store, orders, listed?.draft.runId))
      },
      effects: {
        orders: total.count,
        assets: total.assets,
        amount: total.amount,
        names,
        exchange,
        cautions,
        ...leftOutJson(left.rows),
        ...(listed && { run: listed.draft.runId }),
        ...(changes.length > 0 && { changes: changes.length }),
      },
      text: rows('Approve payment orders', [
        ['people', `${total.people}`],
        ['they get', moneyText(total.amount, currency)],
        ['for', amountText(total.assets, asset)],
        ...(names.unchecked < total.count ? [['names at the bank', namesText(names)] as const] : []),
        ['rate', exchange ?? ''],
        ...(review.rules?.sentences ?? []).map(sentence => ['passes the rule', sentence] as const),
        ...cautions.map(caution => ['look at', caution] as const),
        ...leftOutLines(left.rows, { currency, asset }, process.stderr.isTTY).map(line => ['left out', line] as const),
        ['provider', getAddress(first.order.provider)],
        ['signed by', getAddress(first.recipient.initiator)],
        ...(process.stderr.isTTY ? shown : []), // logs must not name people
        ...changeRows(changes),
        ...(warnings > 0
          ? [
              [
                'look at',
                `${warnings} with another number than before: ask them. --people FILE lists everybody`,
              ] as const,
            ]
          : []),
      ]),
    }
  },
})
