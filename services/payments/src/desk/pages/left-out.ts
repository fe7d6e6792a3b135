/** Whom a batch of payouts leaves out, for both officers. */
import { csvText } from '@nexus/kit/csv'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { html } from '@nexus/kit/markup'
import { currencyDecimals } from '../../formats/currency.ts'
import { maskId } from '../../formats/same-person.ts'
import { owedText } from '../../payouts/left-out.ts'
import { requireBatch } from '../../store/batches.ts'
import { countLeftOut, type LeftOutRow, readLeftOut } from '../../store/left-out.ts'
import { deskText } from '../messages.ts'
import { type Content, card, count, link, PAGE_ROWS, quiet, table, text, when } from '../parts.ts'
import type { Download, Visit } from '../routes.ts'
import { maskedFor, type OpenImport, openImport, payeeName } from './import-frame.ts'

export function leftOutCard(visit: Visit, { number, currency }: OpenImport): Content {
  const { store } = visit
  const total = countLeftOut(store, number)
  if (total === 0) return ''
  const { asset } = requireBatch(store, number)
  const rows = table<LeftOutRow>(
    'Left out',
    [
      { title: 'Name', kind: 'lead', cell: payeeName },
      { title: 'ID', kind: 'labelled', cell: ({ person }) => maskedFor(visit, person) },
      { title: 'Why', kind: 'wide', cell: ({ why }) => text(deskText(why)) },
      { title: 'Stays owed', kind: 'side', cell: row => owedText([row], { currency, asset }) },
    ],
    readLeftOut(store, number, PAGE_ROWS),
  )
  return card(
    'Left out',
    [
      rows,
      when(total > PAGE_ROWS, () => quiet(`And ${count(total - PAGE_ROWS, 'more row')}.`)),
      html`<p>${link(`/payouts/${number}/left-out`, 'Download all who are left out')}</p>`,
    ],
    'warm',
  )
}

export function leftOutTable(visit: Visit): Download {
  const { store, user, log } = visit
  const { number, currency } = openImport(visit)
  const { asset } = requireBatch(store, number)
  log('downloaded', `downloaded who is left out of import ${number}`)
  const rows = readLeftOut(store, number).map(({ person, name, why, amount, assets }) => [
    user.role === 'auditor' ? maskId(person) : person,
    name,
    unscaleDecimal(amount, currencyDecimals(currency)),
    unscaleDecimal(assets, asset.decimals),
    deskText(why),
  ])
  const header = ['ID', 'Name', `Owed (${currency})`, `Also owed (${asset.symbol})`, 'Why']
  return { name: `left-out-${number}.csv`, body: csvText([header, ...rows]) }
}
