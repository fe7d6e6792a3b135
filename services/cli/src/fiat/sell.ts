import { existsSync } from 'node:fs'
import { parseCoverId, parsePoolId } from '@nexus/cover/onchain/pools/ids'
import { isPoolId } from '@nexus/cover/onchain/pools/read'
import { type BridgeAccess, findBridgeAccess } from '@nexus/deploy/apply/own-bridge'
import { csvText } from '@nexus/kit/csv'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { printWarning } from '@nexus/kit/tables/list'
import { currencyDecimals, moneyText, readTypedMoney } from '@nexus/payments/formats/currency'
import { listReleasedRows, type ReleasedRow } from '@nexus/payments/people/lists/row-changes'
import { isScoped, scopedId } from '@nexus/payments/people/register/identity'
import { connectSales, type ListedPolicy, type PolicyClient } from '@nexus/payments/policies/premiums/client'
import { suggestIdHeader } from '@nexus/payments/policies/premiums/members'
import type { ListedSale } from '@nexus/payments/policies/premiums/routes'
import { reasonTexts } from '@nexus/payments/policies/reasons'
import { readChangedList, type SaleRows, sellList, sumRows, toSoldRow } from '@nexus/payments/policies/sell-list'
import { remedyOf } from '@nexus/runtime/alarms/alarms'
import { requirePrivate } from '@nexus/runtime/files/private-file'
import { httpTransport } from '@nexus/runtime/http/transport'
import { columnsLine, listChoices } from '../pay/list-options.ts'
import { lines, MAX_BYTES, nameOf, withFileErrors, writePrivate } from '../pay/shared.ts'
import type { Input } from '../shared/fields.ts'
import { readBytes, requireAbsent } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import { handleComplaints } from './complaints.ts'
import type { salesOptions, sellOptions } from './fields.ts'
import { reportSale } from './sell-report.ts'
import { vaultFiles } from './shared.ts'

type SellOptions = Input<typeof sellOptions>

async function withBridge<T>(given: Partial<BridgeAccess>, use: (client: PolicyClient) => Promise<T>): Promise<T> {
  const { bridge, tokenFile } = findBridgeAccess(given)
  if (given.bridge === undefined) console.error(`your node's bridge is at ${bridge}`)
  if (!existsSync(tokenFile)) throw inputError('bad-option', `there is no file ${tokenFile}: check --token-file`)
  requirePrivate(tokenFile)
  const transport = httpTransport()
  try {
    return await use(connectSales(transport, bridge, tokenFile))
  } finally {
    transport.close()
  }
}

const parseCoverOrPool = (text: string) => (isPoolId(text) ? parsePoolId(text) : parseCoverId(text))

function parseSum(amount: string, currency: string): bigint {
  const sumAmount = readTypedMoney(amount, currency)
  if (sumAmount === 0n) throw inputError('bad-amount', 'the sum insured must be above zero')
  return sumAmount
}

interface BuyersRead extends SaleRows {
  /** Says which columns were read, if they are not the usual ones. */
  columns?: string | false
  keepColumns?(): Promise<void>
  released?: ReleasedRow[]
}

async function readBuyers(
  client: PolicyClient,
  options: SellOptions,
  seller: { country: string; currency: string },
): Promise<BuyersRead> {
  const { list, id, name, phone, amount, network, language, place } = options
  if (list === undefined && id && phone && amount) {
    const person = isScoped(id) ? id : scopedId(options.cooperative, id)
    const sumAmount = parseSum(amount, seller.currency)
    return { buyers: [{ row: null, person, name, phone, network, language, place, sumAmount }], refused: [] }
  }
  if (list === undefined || (id ?? name ?? phone ?? network ?? language ?? place) !== undefined)
    throw inputError('usage', 'give either --list with a spreadsheet, or --id, --phone and --amount, or --policy')
  const bytes = await readBytes(list, MAX_BYTES)
  const earlier = await client.rowChanges(options.cooperative)
  const read = withFileErrors(list, () =>
    readChangedList(vaultFiles({}).folder, bytes, seller, listChoices(options), earlier),
  )
  read.warnings.forEach(printWarning)
  const idHeader = read.hasNoIds && listChoices(options).columns?.person !== '' && suggestIdHeader(read.header.names)
  if (idHeader)
    throw inputError(
      'usage',
      `${list}: "${idHeader}" seems to have the members' IDs: add --column "id=${idHeader}", or --column id= to know them by their numbers`,
    )
  const released = listReleasedRows(read.table, listChoices(options), read.buyers)
  return { ...read, columns: columnsLine(read.columns, read.sheet), released }
}

async function correct(client: PolicyClient, policy: string, options: SellOptions): Promise<void> {
  const { amount, name, phone, place, network, language, retry, paidBy: payer, dryRun: isTrial } = options
  if (
    (options.list ?? options.id ?? options.cover) !== undefined ||
    !(amount ?? name ?? phone ?? place ?? payer ?? retry)
  )
    throw inputError(
      'usage',
      '--policy goes with --amount, --name, --phone, --place, --paid-by or --retry, and with no --list, --id or --cover',
    )
  const { currency } = await client.summary()
  const sumAmount = amount === undefined ? undefined : parseSum(amount, currency)
  const changes = {
    sumAmount,
    name,
    phone,
    place,
    network,
    language,
    payer,
    isConfirmed: Boolean(options.confirm?.length),
  }
  const outcome = await client.correct({ policy, by: nameOf(options.by), ...changes, retry, isTrial })
  const result = sumRows([toSoldRow({ sumAmount: sumAmount ?? 0n }, outcome)], currency)
  reportSale(result, { ...options, paidBy: 'payer' in outcome ? outcome.payer : undefined })
}

/** Has a bridge ask people for their premiums. */
export function sell(options: SellOptions): Promise<void> {
  const { policy, cooperative, retry, confirm: confirmed, paidBy: payer, dryRun: isTrial } = options
  if (policy !== undefined) return withBridge(options, client => correct(client, policy, options))
  const by = nameOf(options.by)
  const consent = options.consent?.trim()
  if (!consent) throw inputError('no-consent', 'say with --consent how these people agreed that you keep their data')
  const cover = options.cover === undefined ? undefined : parseCoverOrPool(options.cover)
  return withBridge(options, async client => {
    const seller = await client.summary()
    const read = await readBuyers(client, options, seller)
    if (options.place !== undefined && !seller.hasPools)
      throw inputError('usage', '--place needs an entry with "pool" in premiums.offers of the bridge')
    const request = { consent, by, cooperative, cover, payer, retry, confirmed, isTrial }
    if (!isTrial) await client.keepReleases(cooperative, read.released ?? [])
    const result = await sellList(client, read, request)
    if (!isTrial) await read.keepColumns?.()
    reportSale(result, options, read.columns)
  })
}

async function cancel(client: PolicyClient, policy: string, options: Input<typeof salesOptions>): Promise<void> {
  const { currency } = await client.summary()
  const { refundAmount, prepaidAmount } = await client.cancel(policy, nameOf(options.by))
  emit(options.json === true, { policy, currency, refundAmount, prepaidAmount }, () =>
    lines(
      `Cancelled what was not bought of ${policy}`,
      refundAmount > 0n && `${moneyText(refundAmount, currency)} go back to her phone`,
      prepaidAmount > 0n && `Return ${moneyText(prepaidAmount, currency)} to whoever paid for her`,
    ),
  )
}

function tableOf(sales: readonly ListedSale[]): string {
  const rows = sales.map(({ person, sale, state, reason, sumAmount, priceAmount, currency, ...ids }) => {
    const decimal = (amount: string) => unscaleDecimal(BigInt(amount), currencyDecimals(currency))
    const { depositId, cover, holder, explanation = reason } = ids
    return [
      ids.listedId ?? person,
      sale,
      state,
      explanation,
      decimal(sumAmount),
      decimal(priceAmount),
      currency,
      depositId,
      cover,
      holder,
    ]
  })
  const header = ['ID', 'Sale', 'State', 'Reason', 'Sum insured', 'Price', 'Currency', 'Deposit', 'Cover', 'Holder']
  return csvText([header, ...rows])
}

function policyTable(policies: readonly ListedPolicy[]): string {
  const rows = policies.map(
    ({ number, person, listedId, place, status, statusMs, reason, sumAmount, currency, rate }) => {
      const sum = unscaleDecimal(sumAmount, currencyDecimals(currency))
      const since = new Date(statusMs).toISOString().slice(0, 10)
      return [
        number,
        listedId ?? person,
        place,
        status,
        since,
        reason && reasonTexts[reason],
        sum,
        currency,
        rate ?? '',
      ]
    },
  )
  return csvText([['Policy', 'ID', 'Place', 'Status', 'Since', 'Reason', 'Sum insured', 'Currency', 'Rate'], ...rows])
}

/** Shows what became of the sales of a bridge. */
export async function showSales(options: Input<typeof salesOptions>): Promise<void> {
  const { out, policies, close } = options
  if (policies) await requireAbsent(policies)
  if (out) await requireAbsent(out)
  await withBridge(options, async client => {
    if (options.complaints || (options.complaint ?? options.answer ?? options.claimFile) !== undefined)
      return handleComplaints(client, options)
    if (options.cancel !== undefined) return cancel(client, options.cancel, options)
    if (close !== undefined) await client.close(close, nameOf(options.by))
    if (out) await writePrivate(out, tableOf(await client.list()))
    if (policies) await writePrivate(policies, policyTable(await client.policies()))
    const { sales, alarms } = await client.summary()
    const counts = Object.entries(sales).flatMap(([state, n]) => (n > 0 ? [`${n.toLocaleString('en')} ${state}`] : []))
    emit(options.json === true, { sales, alarms }, () =>
      lines(
        counts.join(', ') || 'no sales',
        ...alarms.flatMap(alarm => [`${alarm.code}: ${alarm.message}`, `  → ${remedyOf(alarm)}`]),
      ),
    )
  })
}
