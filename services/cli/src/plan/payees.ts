import path from 'node:path'
import { amountArgument, amountText } from '@nexus/actions/asset'
import { parseMoney } from '@nexus/cover/backtest/money'
import { totalBudgetAssets } from '@nexus/cover/plan/budget'
import type { Plan } from '@nexus/cover/plan/schema'
import { scaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { askOnce } from '@nexus/kit/tables/ask-once'
import { printWarning } from '@nexus/kit/tables/list'
import { currencyDecimals, moneyText } from '@nexus/payments/formats/currency'
import { inTurns } from '@nexus/payments/formats/name-check'
import { exchange } from '@nexus/payments/formats/orders/order'
import type { Template } from '@nexus/payments/formats/template'
import { readList } from '@nexus/payments/people/lists/people'
import type { Problem } from '@nexus/payments/people/lists/problem'
import { readProviderDeposit } from '@nexus/payments/store/onchain/contract'
import { findEscrow } from '@nexus/payments/store/onchain/deposits'
import { chooseTemplate } from '@nexus/payments/transfers/choose-template'
import { type Link, openLink, readConnection } from '@nexus/payments/transfers/connections/connection'
import { bad, type Finding, good, unknown } from '@nexus/runtime/doctor/finding'
import { tokenOf } from '../fiat/shared.ts'
import { kindsOf, writeProblems } from '../pay/import.ts'
import { listChoices, listOptions } from '../pay/list-options.ts'
import { MAX_BYTES, people as peopleText, withFileErrors } from '../pay/shared.ts'
import { type Input, optional, required } from '../shared/fields.ts'
import { readBytes } from '../shared/files.ts'
import { emitFindings } from '../shared/findings.ts'
import { look, lookOptions } from '../shared/look.ts'
import { amountListOptions } from '../shared/people-list.ts'
import { parseAddress } from '../shared/suite.ts'
import { planIn } from './file.ts'

export const payeesOptions = {
  ...lookOptions,
  provider: required('name', 'who pays, as for `nexus pay import`'),
  connection: optional('file', 'address and credentials of the provider (JSON), to ask it for each person'),
  phase: optional('name', 'check only the people and the budget of this phase'),
  rate: optional('number', "what the provider pays for one unit of the plan's currency, such as 129"),
  country: optional('code', 'country of the phone numbers, such as UG (default: that of the template)'),
  currency: optional('code', 'currency in which people are paid, such as UGX (default: that of the template)'),
  account: optional('address', 'account of the provider on chain, to check its deposit for bonds too'),
  asset: optional('symbol', 'token of the deposit, if the chain has several'),
  ...amountListOptions,
  column: listOptions.column,
}
type PayeesOptions = Input<typeof payeesOptions>

/** When readiness begins: whether everybody on the lists can be paid, and whether the provider has the money. */
export async function checkPayees(file: string, options: PayeesOptions): Promise<void> {
  const plan = await planIn(file)
  const phases = plan.phases.filter(({ name }) => name === (options.phase ?? name))
  if (phases.length === 0)
    throw inputError('usage', `--phase: the plan has ${plan.phases.map(({ name }) => name).join(' and ')}`)
  const template = chooseTemplate(options.provider, {
    ...(options.country === undefined ? {} : { country: options.country.toUpperCase() }),
    ...(options.currency === undefined ? {} : { currency: options.currency.toUpperCase() }),
  })
  const link = options.connection === undefined ? null : openLink(readConnection(options.connection), '.')
  try {
    const findings: Finding[] = []
    for (const list of new Set(phases.map(({ payees }) => payees)))
      findings.push(...(await checkList(path.resolve(path.dirname(file), list), template, link, options)))
    findings.push(await checkBalance(phases, template, link, options.rate))
    if (options.account !== undefined) findings.push(await checkDeposit(phases, options.account, options))
    emitFindings(options.json === true, findings)
  } finally {
    link?.close()
  }
}

async function checkList(
  file: string,
  template: Template,
  link: Link | null,
  options: PayeesOptions,
): Promise<Finding[]> {
  const name = path.basename(file)
  const bytes = await readBytes(file, MAX_BYTES)
  const { read, warnings } = withFileErrors(file, () =>
    askOnce(listChoices(options), one => readList(bytes, template, one), true),
  )
  warnings.forEach(printWarning)
  const { people, problems } = read
  const refused: Problem[] = []
  let unanswered = 0
  if (link)
    await inTurns(people, async person => {
      const problem = await link.problemOf(person)
      if (problem === undefined) unanswered++
      else if (problem !== null) refused.push({ row: person.row, kind: 'wrong number', problem })
    })
  const all = [...problems, ...refused].sort((a, b) => a.row - b.row)
  const payable = people.length - refused.length
  const table = await writeProblems(file, all)
  return [
    table === null
      ? good(name, `${peopleText(payable)}, no mistakes`)
      : bad(name, `${kindsOf(all)}; ${peopleText(payable)} without mistakes`, `correct the rows in ${table}`),
    ...(unanswered === 0
      ? []
      : [unknown(name, `the provider did not say whether it can pay ${peopleText(unanswered)}`)]),
  ]
}

/** Compares the budgets with what the account of the provider holds. */
async function checkBalance(
  phases: Plan['phases'],
  { currency }: Template,
  link: Link | null,
  rate: string | undefined,
): Promise<Finding> {
  const name = 'balance'
  if (link === null) return unknown(name, 'the provider was not asked: add --connection')
  const budgets = phases.map(phase => parseMoney(phase.budget, 'budget'))
  const from = budgets[0]?.currency ?? currency
  const perUnit = rate ?? (from === currency ? '1' : undefined)
  if (perUnit !== undefined && !/^\d{1,12}(\.\d{1,18})?$/.test(perUnit))
    throw inputError('usage', `--rate: "${perUnit}" is not a number such as 129.5`)
  const balance = await link.balance()
  if (balance === null) return unknown(name, 'the provider did not say how much money it has: ask it')
  const held = moneyText(balance.units, balance.currency)
  if (balance.currency !== currency)
    return bad(name, `${held}, and people are paid in ${currency}`, 'name the right account, or add --currency')
  if (perUnit === undefined)
    return unknown(name, `${held}. Add --rate with the ${currency} for one ${from}, to compare it with the plan`)
  const amount = budgets.reduce((sum, { assets, decimals }) => {
    const paid = exchange(assets, scaleDecimal(perUnit, 18), decimals, currencyDecimals(currency))
    return sum + paid.amount
  }, 0n)
  const text = `${held}, and the plan pays ${moneyText(amount, currency)}`
  return balance.units >= amount
    ? good(name, text)
    : bad(name, text, `pay ${moneyText(amount - balance.units, currency)} into the account of the provider`)
}

/** A provider puts up a bond of the same amount for each payment. Without it, payments wait. */
const checkDeposit = (phases: Plan['phases'], account: string, options: PayeesOptions): Promise<Finding> =>
  look(options, async network => {
    const asset = await tokenOf(network, options.asset)
    const needed = totalBudgetAssets(phases, asset.decimals)
    const held = await readProviderDeposit(network, asset.address, parseAddress(account), findEscrow(network.manifest))
    const text = `${amountText(held, asset)} for bonds, and the plan needs ${amountText(needed, asset)}`
    return held >= needed
      ? good('deposit', text)
      : bad('deposit', text, `nexus fiat deposit "${amountArgument(needed - held, asset)}"`)
  })
