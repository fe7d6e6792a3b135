/** Payouts on chain: from the money that people are owed to the two signatures. */

import { amountText } from '@nexus/actions/asset'
import { maskAccount } from '../../formats/same-person.ts'
import { owedText } from '../../payouts/left-out.ts'
import { dayAssetsOf } from '../../payouts/owed.ts'
import { findOrdered, type OwedPayout, type PayoutTerms, preparePayouts } from '../../payouts/prepare.ts'
import { findReference } from '../../payouts/review/rate.ts'
import { approvePayouts, signPayouts } from '../../payouts/sign.ts'
import { sumOf } from '../../policies/local-currency/amounts.ts'
import { formatRate } from '../../policies/local-currency/compare-rate.ts'
import { recordLimits, toLimits } from '../../policies/local-currency/minimum.ts'
import { listPending } from '../../store/batches.ts'
import { checkLimits, readStatedLimits } from '../../transfers/limits.ts'
import { screenImport } from '../../transfers/screening/screen-import.ts'
import { refusalsText } from '../escrow.ts'
import { button } from '../forms.ts'
import { findProvider, keepOrigin, readDeskImport, requireNoEditor, startAutomatically } from '../imports.ts'
import { type Page, READERS } from '../layout.ts'
import { pageMessage } from '../messages.ts'
import {
  actions,
  type Content,
  card,
  link,
  linkButton,
  note,
  PAGE_ROWS,
  paginate,
  people,
  quiet,
  table,
  text,
  when,
} from '../parts.ts'
import { connectPayouts } from '../payouts.ts'
import { describeFailure, type Routes, readNumber, type Visit } from '../routes.ts'
import { approvalPage } from './approval.ts'
import { FAILED_PATH } from './failed-payouts.ts'
import { maskedFor, payeeName } from './import-frame.ts'
import { leftOutTable } from './left-out.ts'
import { readSignatures } from './signature.ts'
import { walletRequests } from './wallet.ts'

const MAX_PROBLEMS = 5

const toMoney = (owed: readonly OwedPayout[], { asset }: PayoutTerms) =>
  owed.map(one => ({ amount: one.promised?.amount ?? 0n, assets: dayAssetsOf(one, asset) }))

const sumText = (owed: readonly OwedPayout[], terms: PayoutTerms): string =>
  owedText(toMoney(owed, terms), { currency: terms.template.currency, asset: terms.asset })

const whyHeld = ({ held, waits }: OwedPayout): string => held ?? waits ?? ''

/** For the register: what waits on chain for an order, which the ledger's balance has only if an order was returned. */
export function unorderedFacts({ background }: Visit): (readonly [string, string])[] {
  const { found } = background.chainContact()
  if (!found) return []
  const groups = Map.groupBy(found.owed, ({ held }) => (held ? 'On chain, held' : 'On chain, to order'))
  return [...groups].map(([label, owed]) => [label, `${sumText(owed, found.terms)} for ${people(owed.length)}`])
}

const problemNotes = ({ background }: Visit): Content =>
  background
    .chainContact()
    .problems.slice(0, MAX_PROBLEMS)
    .map(problem => note(text(pageMessage(problem))))

/** On the first page, as soon as the chain owes somebody money. */
export function payoutsCard(visit: Visit): Content {
  const { store, background } = visit
  const { found, problems } = background.chainContact()
  const ordered = new Set([...findOrdered(store, 'imported'), ...findOrdered(store, 'sent', found?.blockedBatches)])
  const owed = found?.owed.filter(({ id }) => !ordered.has(id)) ?? []
  const pending = [...listPending(store, 'imported'), ...listPending(store, 'sent')]
  return when(owed.length + problems.length + pending.length, () =>
    card(
      'Payouts on chain',
      [
        problemNotes(visit),
        found && owed.length > 0 ? note(`${sumText(owed, found.terms)} are owed to ${people(owed.length)}.`) : '',
        actions(
          when(owed.length, () => linkButton('/payouts', 'Review the payouts', true)),
          pending.map(number => linkButton(`/payouts/${number}`, `Go on with import ${number}`)),
        ),
      ],
      'warm',
    ),
  )
}

async function payoutsPage(visit: Visit): Promise<Page> {
  const { store, background, user, forms, query, at, log } = visit
  const title = 'Payouts on chain'
  await background.watchChain()
  const { found } = background.chainContact()
  if (!found) return { title, content: [problemNotes(visit), quiet('The server has not read the chain yet.')] }
  log('saw', 'saw who is owed payouts')
  const ordered = findOrdered(store, 'sent', found.blockedBatches)
  const owed = found.owed.filter(({ id }) => !ordered.has(id)).sort((a, b) => Number(!whyHeld(a)) - Number(!whyHeld(b)))
  const refusals = refusalsText(store)
  const notes = [
    problemNotes(visit),
    when(refusals.length, () => note([refusals, ' ', link(FAILED_PATH, 'Correct them meanwhile')])),
  ]
  if (owed.length === 0) return { title, content: [notes, quiet('Nobody waits for an order.')] }
  const { asset, template } = found.terms
  const reference = findReference(store, { asset }, template.currency, at)
  const { offset, links } = paginate('/payouts', query, owed.length)
  const isPromised = owed.some(({ promised }) => promised)
  const others = sumOf(toMoney(owed, found.terms), 'assets')
  const use = !isPromised
    ? ', as agreed with the provider.'
    : `. Farmers get the rate of their offer, and this one values your gain or loss.${others > 0n ? ` It also pays ${amountText(others, asset)} that have no published rate.` : ''}`
  const form = () =>
    forms.form(
      '/payouts',
      forms.field('rate', isPromised ? "Day's rate" : 'Rate', {
        isOptional: isPromised,
        hint: `${template.currency} for one ${asset.symbol}${use}`,
        value: reference ? formatRate(reference.rate) : '',
      }),
      when(isPromised, () => forms.checkbox('todaysValue', "Pay only today's value, and owe the rest")),
      forms.checkbox('retry', 'Try refused numbers again'),
      actions(button('Prepare the orders', true)),
    )
  const rows = table<OwedPayout>(
    'People',
    [
      { title: 'Name', kind: 'lead', cell: payeeName },
      { title: 'ID', kind: 'labelled', cell: one => maskedFor(visit, one.person) },
      { title: 'Number', cell: one => text(maskAccount(one.to)) },
      { title: 'Held', kind: 'wide', cell: one => text(whyHeld(one)) },
      { title: 'Owed', kind: 'side', cell: one => sumText([one], found.terms) },
    ],
    owed.slice(offset, offset + PAGE_ROWS),
  )
  return {
    title,
    about: `${people(owed.length)}, ${sumText(owed, found.terms)}`,
    content: [
      notes,
      card('Orders', user.role === 'officer' ? form() : quiet('An officer prepares them.')),
      card('People', [rows, links]),
    ],
  }
}

async function askLimits({ store, settings }: Visit, number: number): Promise<void> {
  const connection = findProvider(store, settings, number)?.connection
  if (connection) await checkLimits(store, number, connection)
}

/** The programme's own bridge notes its provider's limits. For an outside provider, the desk asks if it has the connection. */
async function noteLimits({ store, settings }: Visit, { provider, template }: PayoutTerms): Promise<void> {
  const connection = settings.providers.find(one => one.template === template)?.connection
  if (connection && !settings.readProgramme)
    recordLimits(store, provider, toLimits(template, await readStatedLimits(connection, template.currency)))
}

/** Before one or two digits, a comma cannot separate thousands. */
const readRate = ({ sent }: Visit): string | undefined =>
  sent.text('rate').replace(/^(\d+),(\d{1,2})$/, '$1.$2') || undefined

export function addPayouts(routes: Routes): void {
  const again = { again: approvalPage }
  routes.get('/payouts', READERS, payoutsPage)
  routes.get('/payouts/:id', READERS, approvalPage)
  routes.get('/payouts/:id/left-out', READERS, leftOutTable)
  routes.get('/payouts/:id/requests', ['officer', 'approver'], walletRequests)
  routes.post(
    '/payouts',
    ['officer'],
    async visit => {
      const { store, settings, user, at, sent, log } = visit
      const deps = await connectPayouts(store, settings)
      await noteLimits(visit, deps.terms).catch(describeFailure)
      const number = await preparePayouts(deps, deps.terms, {
        rate: readRate(visit),
        todaysValue: sent.fields.has('todaysValue'),
        retry: sent.fields.has('retry'),
        by: user.name,
        at,
      })
      keepOrigin(store, number, { ...readDeskImport(store, number), editors: [user.name] })
      log('changed', `prepared the orders of import ${number}`)
      // The approval makes both checks again.
      await askLimits(visit, number).catch(describeFailure)
      if (deps.terms.template.screening) await screenImport(store, number, at).catch(describeFailure)
      return { to: `/payouts/${number}` }
    },
    { again: payoutsPage },
  )
  routes.post(
    '/payouts/:id/sign',
    ['officer'],
    async visit => {
      const { store, settings, user, at, log } = visit
      const number = readNumber(visit.id)
      const deps = {
        ...(await connectPayouts(store, settings)),
        providerVault: settings.payouts?.openProviderVault?.(),
      }
      await signPayouts(deps, { number, by: user.name, at }, readSignatures(visit))
      log('changed', `signed import ${number}`)
      return { to: `/payouts/${number}`, done: `Import ${number} is signed.` }
    },
    again,
  )
  routes.post(
    '/payouts/:id/approve',
    ['approver'],
    async visit => {
      const { store, settings, user, at, sent, background, change } = visit
      const number = readNumber(visit.id)
      const deps = await connectPayouts(store, settings)
      requireNoEditor(store, number, user.name)
      await askLimits(visit, number)
      await approvePayouts(
        deps,
        { number, by: user.name, at, hasLogin: true, reversed: sent.fields.has('reversed'), rate: readRate(visit) },
        readSignatures(visit),
      )
      change(`approved import ${number}`, () => startAutomatically(store, settings, number))
      await background.nudge()
      return { to: `/payouts/${number}`, done: `Import ${number} is approved.` }
    },
    again,
  )
  routes.post('/payouts/:id/open', ['approver'], async ({ id, background }) => {
    await background.nudge()
    return { to: `/imports/${readNumber(id)}/follow`, done: 'Your wallet has sent the orders.' }
  })
}
