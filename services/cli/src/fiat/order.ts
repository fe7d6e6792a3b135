import { existsSync } from 'node:fs'
import { amountText } from '@nexus/actions/asset'
import { generationOf } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { readDueOrders } from '@nexus/cover/terms/distribution/fiat'
import { names } from '@nexus/deploy/apply/folder'
import { BRIDGE_WORD, describeBridgeAccount, findBridgeAccount } from '@nexus/deploy/apply/own-bridge'
import { scaleDecimal, trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { moneyText } from '@nexus/payments/formats/currency'
import { findingAdvice } from '@nexus/payments/formats/finding'
import { readTemplate } from '@nexus/payments/formats/template'
import { draftPayouts } from '@nexus/payments/payouts/draft'
import { nextPartName, orderFileText, splitOrders } from '@nexus/payments/payouts/order-file'
import { reviewOrderFile } from '@nexus/payments/payouts/review-file'
import { sumPayments, withLines } from '@nexus/payments/payouts/runs/lines'
import { signDraft } from '@nexus/payments/payouts/sign-files'
import { shareChecks } from '@nexus/payments/people/register/checks'
import { OPEN_HIT, type RegisteredPayee } from '@nexus/payments/people/register/payees'
import { recordDayRate } from '@nexus/payments/policies/local-currency/day-rate'
import { listOfferRates } from '@nexus/payments/policies/local-currency/offer-rates'
import { ordersAt } from '@nexus/payments/store/onchain/contract'
import type { Address } from 'viem'
import { count, lines, now, people, writePrivate } from '../pay/shared.ts'
import type { Input } from '../shared/fields.ts'
import { readDocument, readJson, requireAbsent } from '../shared/files.ts'
import { openNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { commandText } from '../shared/remedies.ts'
import { signerOf } from '../shared/signer.ts'
import { parseAddress } from '../shared/suite.ts'
import type { orderOptions } from './fields.ts'
import { leftOutJson, leftOutLines } from './left-out.ts'
import { openRegister, tokenOf, withChecksLedger, withProgramme } from './shared.ts'

type OrderOptions = Input<typeof orderOptions>

function chooseProvider(given: string | undefined, manifest: Manifest): Address {
  if (given !== undefined && given !== BRIDGE_WORD) return parseAddress(given)
  if (given === undefined && !existsSync(names.lock))
    throw inputError(
      'usage',
      "required option '--provider <address>' not specified; only a network's folder needs none",
    )
  const account = findBridgeAccount(manifest, '.', generationOf(manifest))
  console.error(describeBridgeAccount(account))
  return account
}

/** Signs an order for everybody who is owed money. */
export async function signOrders(options: OrderOptions): Promise<void> {
  const { rate, out, dryRun = false } = options
  const template = readTemplate(options.template)
  const { currency } = template
  const daysOf = (text: string, option: string) => {
    if (/^\d{1,2}$/.test(text) && Number(text) > 0) return Number(text) * DAY
    throw inputError('bad-option', `invalid ${option} "${text}": expected whole days from 1 to 99`, { text })
  }
  const rateWad = rate === undefined ? 0n : scaleDecimal(rate, 18)
  if (rateWad < 0n) throw inputError('bad-rate', `invalid --rate "${rate}": expected a number above zero`)
  const dayRate = rateWad > 0n ? trimDecimal(unscaleDecimal(rateWad, 18)) : undefined
  const hasPromises = (await withProgramme(options, listOfferRates)).length > 0
  if (rate === undefined && !hasPromises)
    throw inputError(
      'usage',
      "required option '--rate <number>' not specified; only covers with a published rate need none",
    )
  await requireAbsent(out)
  const due = options.due === undefined ? undefined : readDueOrders(options.due, await readJson(options.due))
  const named = options.approver ?? due?.approver
  if (named === undefined)
    throw inputError('usage', "required option '--approver <address>' not specified; --due FILE names it too")
  const [network, account] = await Promise.all([openNetwork(options), signerOf(options)])
  const provider = chooseProvider(options.provider, network.manifest)
  const asset = await tokenOf(network, options.asset ?? due?.asset)
  const vault = await openRegister(options)
  const unpaid = options.unpaidVouchers ? await readDocument(options.unpaidVouchers) : ''
  if (!dryRun) await withChecksLedger(options, store => shareChecks(store, vault))
  const reasons = new Map<string, string>()
  const request = {
    admits({ person, held, hasOpenHit }: RegisteredPayee) {
      if (held || hasOpenHit) reasons.set(person, held ?? OPEN_HIT)
      return !reasons.has(person)
    },
    unpaidVouchers: unpaid,
    initiator: account.address,
    approver: parseAddress(named),
    provider,
    template,
    asset,
    rateWad,
    sendSeconds: daysOf(options.sendDays, '--send-days'),
    answerSeconds: daysOf(options.answerDays, '--answer-days'),
    wholeUnits: options.wholeUnits === true,
    retry: options.retry === true,
    todaysValue: options.todaysValue,
    due,
  }
  const drafted = await withProgramme(options, store => draftPayouts({ store, vault, network }, request))
  const held = Array.from(reasons, ([person, reason]) => ({ person, reason }))
  const { orders, listed, refusedBefore, belowVoucher, heldForVoucher, notInVault, rounding, leftOwed } = drafted
  const { leftOut } = drafted
  const owedPeople = new Set(leftOut.map(({ person }) => person))
  const file = {
    chainId: network.manifest.chainId,
    contract: ordersAt(network.manifest).address,
    orders,
    listed,
    dayRate,
  }
  const total = sumPayments(orders, listed)
  const review =
    total.count === 0
      ? null
      : await withProgramme(options, store => reviewOrderFile({ store, vault, network }, file, now(), template))
  const breaches = review?.findings.map(findingAdvice).map(commandText) ?? []
  const askedRate = review?.orderedRate?.mustBeTyped ? ' --rate RATE' : ''
  const parts = splitOrders({ ...file, run: listed?.draft }, orders)
  // Each file is approved by itself, and could pass a rule that they break together.
  const isWritten = !dryRun && (parts.length === 1 || (parts.length > 1 && breaches.length === 0))
  const files = [out]
  while (files.length < parts.length) files.push(nextPartName(files.at(-1) ?? out))
  if (isWritten) {
    for (const name of files) await requireAbsent(name)
    if (hasPromises) await withProgramme(options, store => recordDayRate(store, withLines(orders, listed), dayRate))
    for (const [n, name] of files.entries()) {
      const part = { orders: parts[n] ?? [], listed: n === 0 ? listed : undefined }
      await writePrivate(name, orderFileText(await signDraft({ network, vault }, account, part)))
    }
  }
  const notes =
    hasPromises && review
      ? [`Rate: ${review.exchange}`, ...review.warnings.map(commandText).filter(one => !leftOwed?.includes(one))]
      : []
  const document = {
    orders: total.count,
    assets: total.assets,
    amount: total.amount,
    currency,
    refusedBefore,
    ...(listed && { run: listed.draft.runId }),
    ...(rounding && { rounding }),
    ...(leftOwed && { leftOwed }),
    ...leftOutJson(leftOut),
    ...(notes.length > 0 && { notes }),
    ...(isWritten && files.length > 1 && { files }),
    ...(belowVoucher > 0 && { belowVoucher }),
    ...(heldForVoucher > 0 && { heldForVoucher }),
    ...(due && { notInVault }),
    ...(held.length > 0 && { held }),
    ...(breaches.length > 0 && { breaches }),
    dryRun,
  }
  emit(options.json === true, document, () =>
    lines(
      `${people(total.people)}, ${moneyText(total.amount, currency)} for ${amountText(total.assets, asset)}`,
      ...notes,
      rounding ?? false,
      ...(leftOwed ?? []),
      refusedBefore > 0 &&
        `${count(refusedBefore, 'payment')} refused before: correct the account and import it again, or add --retry`,
      belowVoucher > 0 && `${people(belowVoucher)} owed less than their voucher at this rate: no order`,
      heldForVoucher > 0 &&
        `${people(heldForVoucher)} with a cash voucher that may be paid: no order without --unpaid-vouchers`,
      notInVault > 0 &&
        `${people(notInVault)} of ${options.due} not in this vault: import them, or name another --vault`,
      ...leftOutLines(leftOut, { currency, asset }, process.stdout.isTTY),
      ...held
        .filter(({ person }) => !owedPeople.has(person))
        .map(({ person, reason }) => `ID ${person} gets no order: ${reason}`),
      ...breaches.map(breach => `Nobody can approve this. ${breach}`),
      ...(isWritten
        ? files.map(name => `Next, by the approver: nexus fiat approve ${name}${askedRate}`)
        : ['Nothing was written']),
    ),
  )
}
