import { amountText } from '@nexus/cover/onchain/asset'
import { readDueOrders } from '@nexus/cover/terms/distribution/fiat'
import { scaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { moneyText } from '@nexus/payments/currency'
import { orderFileText } from '@nexus/payments/fiat-bridge/order-file'
import { signOwedOrders } from '@nexus/payments/fiat-bridge/sign-orders'
import { findingText } from '@nexus/payments/finding'
import { reviewOrderFile } from '@nexus/payments/payouts/review-file'
import { shareChecks } from '@nexus/payments/register/checks'
import { listPayees, OPEN_HIT } from '@nexus/payments/register/payees'
import { readTemplate } from '@nexus/payments/template'
import { count, lines, now, people, writePrivate } from '../pay/shared.ts'
import type { Input } from '../shared/fields.ts'
import { readDocument, readJson, requireAbsent } from '../shared/files.ts'
import { openNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { signerOf } from '../shared/signer.ts'
import { parseAddress } from '../shared/suite.ts'
import type { orderOptions } from './fields.ts'
import { openRegister, tokenOf, withChecksLedger, withProgramme } from './shared.ts'

type OrderOptions = Input<typeof orderOptions>

/** Signs an order for everybody who is owed money. */
export async function signOrders(options: OrderOptions): Promise<void> {
  const { rate, out, dryRun = false } = options
  const template = readTemplate(options.template)
  const { currency } = template
  const daysOf = (text: string, option: string) => {
    if (/^\d{1,2}$/.test(text) && Number(text) > 0) return Number(text) * DAY
    throw inputError('bad-option', `invalid ${option} "${text}": expected whole days from 1 to 99`, { text })
  }
  const rateWad = scaleDecimal(rate, 18)
  await requireAbsent(out)
  const due = options.due === undefined ? undefined : readDueOrders(options.due, await readJson(options.due))
  const named = options.approver ?? due?.approver
  if (named === undefined)
    throw inputError('usage', "required option '--approver <address>' not specified; --due FILE names it too")
  const [network, account] = await Promise.all([openNetwork(options), signerOf(options)])
  const asset = await tokenOf(network, options.asset ?? due?.asset)
  const vault = await openRegister(options)
  const unpaid = options.unpaidVouchers ? await readDocument(options.unpaidVouchers) : ''
  if (!dryRun) await withChecksLedger(options, store => shareChecks(store, vault))
  const payees = await withProgramme(options, store => listPayees(store, vault, unpaid))
  const held = payees.flatMap(({ person, held, hasOpenHit }) =>
    held || hasOpenHit ? [{ person, reason: held ?? OPEN_HIT }] : [],
  )
  const signed = await signOwedOrders(network, account, {
    people: payees.filter(({ held, hasOpenHit }) => held === null && !hasOpenHit),
    approver: parseAddress(named),
    provider: parseAddress(options.provider),
    template,
    asset,
    rateWad,
    sendSeconds: daysOf(options.sendDays, '--send-days'),
    answerSeconds: daysOf(options.answerDays, '--answer-days'),
    wholeUnits: options.wholeUnits === true,
    retry: options.retry === true,
    due,
  })
  const { file, refusedBefore, belowVoucher, heldForVoucher, notInVault, rounding } = signed
  const review =
    file.orders.length === 0
      ? null
      : await withProgramme(options, store => reviewOrderFile({ store, vault, network }, file, now(), template))
  const breaches = review?.findings.map(findingText) ?? []
  const sum = (field: 'assets' | 'amount') => file.orders.reduce((total, { order }) => total + order[field], 0n)
  const isWritten = !dryRun && file.orders.length > 0
  if (isWritten) await writePrivate(out, orderFileText(file))
  const document = {
    orders: file.orders.length,
    assets: sum('assets'),
    amount: sum('amount'),
    currency,
    refusedBefore,
    ...(rounding && { rounding }),
    ...(belowVoucher > 0 && { belowVoucher }),
    ...(heldForVoucher > 0 && { heldForVoucher }),
    ...(due && { notInVault }),
    ...(held.length > 0 && { held }),
    ...(breaches.length > 0 && { breaches }),
    dryRun,
  }
  emit(options.json === true, document, () =>
    lines(
      `${people(file.orders.length)}, ${moneyText(sum('amount'), currency)} for ${amountText(sum('assets'), asset)}`,
      rounding ?? false,
      refusedBefore > 0 &&
        `${count(refusedBefore, 'payment')} refused before: correct the account and import it again, or add --retry`,
      belowVoucher > 0 && `${people(belowVoucher)} owed less than their voucher at this rate: no order`,
      heldForVoucher > 0 &&
        `${people(heldForVoucher)} with a cash voucher that may be paid: no order without --unpaid-vouchers`,
      notInVault > 0 &&
        `${people(notInVault)} of ${options.due} not in this vault: import them, or name another --vault`,
      ...held.map(({ person, reason }) => `ID ${person} gets no order: ${reason}`),
      ...breaches.map(breach => `Nobody can approve this. ${breach}`),
      isWritten ? `Next, by the approver: nexus fiat approve ${out}` : 'Nothing was written',
    ),
  )
}
