import { existsSync } from 'node:fs'
import { parseCoverId } from '@nexus/cover/onchain/pools/ids'
import { csvText } from '@nexus/kit/csv'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { ExitCode, inputError } from '@nexus/kit/errors'
import { printWarning } from '@nexus/kit/tables/list'
import { currencyDecimals, moneyText, parseMoney } from '@nexus/payments/currency'
import { connectSales, type SalesClient } from '@nexus/payments/premiums/client'
import { compareMembers, MAYBE_CORRECTED, readMembers } from '@nexus/payments/premiums/members'
import type { ListedSale } from '@nexus/payments/premiums/routes'
import type { Buyer } from '@nexus/payments/premiums/start'
import { isScoped, scopedId } from '@nexus/payments/register/identity'
import { readTemplate } from '@nexus/payments/template'
import { remedyOf } from '@nexus/runtime/alarms'
import { requirePrivate } from '@nexus/runtime/private-file'
import { httpTransport } from '@nexus/runtime/transport'
import { columnsLine, listChoices } from '../pay/list-options.ts'
import { count, lines, MAX_BYTES, nameOf, people, reading, writePrivate } from '../pay/shared.ts'
import type { Input } from '../shared/fields.ts'
import { readBytes, requireAbsent } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import { handleComplaints } from './complaints.ts'
import type { salesOptions, sellOptions } from './fields.ts'
import { vaultFiles } from './shared.ts'

type SellOptions = Input<typeof sellOptions>
type Problem = { row: number | null; problem: string }

const MAX_SHOWN = 20

async function withBridge<T>(
  { bridge, tokenFile }: { bridge: string; tokenFile: string },
  use: (client: SalesClient) => Promise<T>,
): Promise<T> {
  if (!existsSync(tokenFile)) throw inputError('bad-option', `there is no file ${tokenFile}: check --token-file`)
  requirePrivate(tokenFile)
  const transport = httpTransport()
  try {
    return await use(connectSales(transport, bridge, tokenFile))
  } finally {
    transport.close()
  }
}

interface BuyersRead {
  buyers: (Buyer & { row: number | null })[]
  problems: Problem[]
  /** Says which columns were read, if they are not the usual ones. */
  columns?: string | false
  keepColumns?(): Promise<void>
}

async function readBuyers(options: SellOptions, place: { country: string; currency: string }): Promise<BuyersRead> {
  const { list, id, phone, amount, network, language } = options
  if (list === undefined && id && phone && amount) {
    const sumAmount = parseMoney(amount, place.currency)
    if (sumAmount === 0n) throw inputError('bad-amount', 'the sum insured must be above zero')
    return {
      buyers: [
        {
          row: null,
          person: isScoped(id) ? id : scopedId(options.cooperative, id),
          phone,
          network,
          language,
          place: options.place,
          sumAmount,
        },
      ],
      problems: [],
    }
  }
  if (list === undefined || (id ?? phone ?? network ?? language ?? options.place) !== undefined)
    throw inputError('usage', 'give either --list with a spreadsheet, or --id, --phone and --amount')
  const bytes = await readBytes(list, MAX_BYTES)
  const { read, columns, sheet, warnings, keepColumns } = reading(list, () =>
    readMembers(vaultFiles({}).folder, bytes, readTemplate('pawapay', place), {
      ...listChoices(options),
    }),
  )
  warnings.forEach(printWarning)
  return {
    buyers: read.people.map(one => ({
      row: one.row,
      person: one.person,
      phone: one.to,
      name: one.listedName?.slice(0, 200),
      network: one.bank || undefined,
      language: one.language,
      place: one.place?.slice(0, 200),
      sumAmount: one.amount,
    })),
    problems: read.problems.map(({ row, problem }) => ({ row, problem })),
    columns: columnsLine(columns, sheet),
    keepColumns,
  }
}

/** Has a bridge ask people for their premiums. */
export function sell(options: SellOptions): Promise<void> {
  const { dryRun = false } = options
  const by = nameOf(options.by)
  const consent = options.consent.trim()
  if (!consent) throw inputError('no-consent', 'say with --consent how these people agreed that you keep their data')
  const cover = options.cover === undefined ? undefined : parseCoverId(options.cover)
  return withBridge(options, async client => {
    const { country, currency, covers = [], hasPools } = await client.summary()
    const read = await readBuyers(options, { country, currency })
    const payer = options.paidBy
    const isPrepaidList = payer !== undefined && options.list !== undefined
    if (options.place !== undefined && !hasPools)
      throw inputError('usage', '--place needs an entry with "pool" in premiums.offers of the bridge')
    // The bridge checks each offer once for a request, so a place's people go together.
    if (hasPools) read.buyers.sort((a, b) => (a.place ?? '').localeCompare(b.place ?? ''))
    const current: (string | undefined)[] =
      hasPools && !cover ? (await client.offers()).map(one => one.cover) : [cover?.toLowerCase() ?? covers[0]]
    const earlier = isPrepaidList ? (await client.list()).filter(sale => current.includes(sale.cover)) : []
    const { buyers: listed, held, missing } = compareMembers(read.buyers, earlier, options.cooperative)
    read.problems.push(...held.map(({ row }) => ({ row, problem: MAYBE_CORRECTED })))
    const buyers = listed.map(({ row: _, place, ...buyer }) => (hasPools ? { ...buyer, place } : buyer))
    const outcomes = await client.start({ cover, buyers, consent, by, payer, retry: options.retry, isTrial: dryRun })
    if (!dryRun) await read.keepColumns?.()
    const all = outcomes.map((outcome, n) => ({ row: listed[n]?.row ?? null, ...outcome }))
    const sales = all.flatMap((one, n) => ('sale' in one ? [{ ...one, sumAmount: buyers[n]?.sumAmount ?? 0n }] : []))
    const problems = [...read.problems, ...all.filter(one => 'problem' in one)]
      .map(({ row, problem }) => ({ row, problem }))
      .sort((a, b) => (a.row ?? 0) - (b.row ?? 0))
    const started = sales.filter(({ kind }) => kind === 'started')
    const known = sales.filter(({ kind }) => kind === 'known')
    const corrected = sales.filter(({ kind }) => kind === 'corrected').length
    const ended = known.filter(({ state }) => state === 'declined' || state === 'refunded').length
    const unknown = all.filter(({ kind }) => kind === 'unknown').length
    const money = (field: 'priceAmount' | 'sumAmount') =>
      moneyText(
        started.reduce((sum, sale) => sum + sale[field], 0n),
        currency,
      )
    const document = {
      started: started.length,
      known: known.length,
      unknown,
      currency,
      sales,
      problems,
      dryRun,
      ...(payer && { corrected, missing }),
    }
    emit(options.json === true, document, () =>
      lines(
        payer
          ? `${people(started.length)} to be insured for ${money('sumAmount')}. ${payer} pays you ${money('priceAmount')}`
          : `${people(started.length)} to be asked for ${money('priceAmount')}, to insure ${money('sumAmount')}`,
        read.columns ?? false,
        known.length > 0 && `${people(known.length)} enrolled before: not asked again`,
        corrected > 0 && `${count(corrected, 'number')} corrected`,
        missing.length > 0 &&
          `${people(missing.length)} missing from this list, and still insured: ${missing.slice(0, MAX_SHOWN).join(', ')}`,
        ended > 0 && `${count(ended, 'sale')} declined or refunded: add --retry to ask again`,
        ...problems.slice(0, MAX_SHOWN).map(({ row, problem }) => (row === null ? problem : `row ${row}: ${problem}`)),
        problems.length > MAX_SHOWN && `and ${count(problems.length - MAX_SHOWN, 'more problem')}: add --json`,
        unknown > 0 && `${people(unknown)} not enrolled for lack of an answer: repeat the command`,
        dryRun ? 'Nothing was written' : started.length > 0 && 'Next: nexus fiat sales',
      ),
    )
    if (unknown > 0) process.exitCode = ExitCode.tryAgain
    else if (sales.length === 0 && problems.length > 0) process.exitCode = ExitCode.input
  })
}

function tableOf(sales: readonly ListedSale[]): string {
  const rows = sales.map(({ person, sale, state, reason, sumAmount, priceAmount, currency, ...ids }) => {
    const decimal = (amount: string) => unscaleDecimal(BigInt(amount), currencyDecimals(currency))
    const { depositId, cover, holder } = ids
    return [person, sale, state, reason, decimal(sumAmount), decimal(priceAmount), currency, depositId, cover, holder]
  })
  const header = ['ID', 'Sale', 'State', 'Reason', 'Sum insured', 'Price', 'Currency', 'Deposit', 'Cover', 'Holder']
  return csvText([header, ...rows])
}

/** Shows what became of the sales of a bridge. */
export async function showSales(options: Input<typeof salesOptions>): Promise<void> {
  const { out, close } = options
  if (out) await requireAbsent(out)
  await withBridge(options, async client => {
    if (options.complaints || (options.complaint ?? options.answer ?? options.claimFile) !== undefined)
      return handleComplaints(client, options)
    if (close !== undefined) await client.close(close, nameOf(options.by))
    if (out) await writePrivate(out, tableOf(await client.list()))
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
