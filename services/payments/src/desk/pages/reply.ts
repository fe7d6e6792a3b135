/** A provider's reply file: the officer says how to read it, sees what it would change, and takes it over. */

import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import { USUAL_ENCODINGS } from '@nexus/kit/tables/text'
import { sourceOf } from '../../store/heard.ts'
import { attempt, countStates, type Payment } from '../../store/ledger.ts'
import { readAnswerFile } from '../../transfers/replies/answer-files.ts'
import { MATCH_BY } from '../../transfers/replies/choice.ts'
import { type ReplyChoice, type ReplyQuestion, readReply } from '../../transfers/replies/replies.ts'
import { OPTIONAL_COLUMNS } from '../../transfers/replies/table.ts'
import { USUAL_RETURNED } from '../../transfers/replies/take.ts'
import { button, type Choice, type Submission, type Upload } from '../forms.ts'
import type { Page } from '../layout.ts'
import { pageMessage } from '../messages.ts'
import {
  actions,
  type Content,
  capital,
  card,
  count,
  figures,
  folded,
  note,
  PAGE_ROWS,
  quiet,
  text,
  when,
} from '../parts.ts'
import { describeFailure, type Routes, type Visit } from '../routes.ts'
import { doubtedNotes, paymentsTable } from './follow.ts'
import { type OpenImport, openImport, SENT_STATES, STATES } from './import-frame.ts'
import { headerChoices } from './list-questions.ts'

interface Pending extends Upload {
  number: number
  choice: Partial<ReplyChoice>
  day?: string | undefined
  encoding?: string | undefined
  /** How the last preview read it, which can come from an earlier file. */
  readAs?: ReplyChoice | null
}

const MAX_NOTES = 10
const MEANINGS = ['paid', 'refused', 'returned'] as const
const KEYS: readonly Choice[] = [
  ['reference', 'Our reference of the payment'],
  ['number', 'The phone or account'],
  ['person', "The person's ID"],
]
const ENCODINGS: readonly Choice[] = [
  ['', "As the provider's settings say"],
  ...USUAL_ENCODINGS.map((name): Choice => [name, name]),
]
const DATE_ORDERS = [
  ['', 'As the file shows'],
  ['dmy', 'The day'],
  ['mdy', 'The month'],
] as const

/** Whether the officer was asked about the status words of this very file. */
const hasOwnWords = ({ choice }: Pending): boolean => choice.paid !== undefined

const isBankFile = ({ bytes }: Upload): boolean =>
  /^\W{0,8}</.test(Buffer.from(bytes.subarray(0, 16)).toString('latin1'))

/** @returns a question, or what the file changed and what a person must look at */
function take({ store, user, at }: Visit, pending: Pending) {
  const { number, bytes } = pending
  if (isBankFile(pending))
    return store.atomically(() => {
      const { problems, imports } = readAnswerFile(store, { name: 'reply.xml', chunks: () => [bytes] })
      const others = imports.filter(other => other !== number)
      const notes = others.length > 0 ? [`the file is also about import ${others.join(', ')}`] : []
      return { notes: [...notes, ...problems], states: countStates(store, number), choice: null, unknownWords: [] }
    })
  const outcome = readReply(store, { ...pending, by: user.name, at })
  if (outcome.kind === 'question') return { question: outcome.question }
  const rows = (all: readonly number[], what: string) =>
    all.length === 0 ? [] : [`${count(all.length, 'row')} ${what}: ${all.slice(0, MAX_NOTES).join(', ')}`]
  const notes = [
    ...outcome.problems,
    ...(outcome.unanswered > 0 ? [`${count(outcome.unanswered, 'payment')} not in the file, and so unknown`] : []),
    ...outcome.unknownWords.map(word => `the status "${word}" counts as unknown`),
    ...rows(outcome.unmatched, 'not of this import'),
    ...rows(outcome.earlier, 'of earlier payments'),
    ...rows(outcome.ambiguous, 'that can be of another payment too'),
    ...rows(outcome.contradictions, 'refused now, but paid before'),
  ]
  return { notes, states: outcome.states, choice: outcome.choice, unknownWords: outcome.unknownWords }
}

function columnsForm({ forms }: Visit, path: string, { columns, choice, message }: ReplyQuestion): Content {
  const headers: Choice[] = [['', 'Not in the file'], ...headerChoices(columns)]
  const select = (name: 'key' | 'status' | (typeof OPTIONAL_COLUMNS)[number], label: string) =>
    forms.select(name, label, headers, { value: choice[name] ?? '' })
  return card('Which column is which?', [
    quiet(pageMessage(message)),
    forms.form(
      `${path}/columns`,
      html`<div class="columns">${[
        select('key', 'Column that names the payment'),
        forms.select('matchBy', 'That column has', KEYS, { value: choice.matchBy ?? '' }),
        select('status', 'Status'),
        select('amount', 'Amount'),
        select('fee', 'Fee'),
        select('date', 'Date'),
      ]}</div>`,
      folded(
        'More',
        html`<div class="columns">${[
          select('reason', 'Reason'),
          select('receipt', 'Receipt'),
          forms.field('day', 'Day of the payments, if the file has no dates', { type: 'date', isOptional: true }),
          forms.select('dates', 'Dates begin with', DATE_ORDERS, { value: choice.dates ?? '' }),
        ]}</div>`,
      ),
      actions(button('Continue', true)),
    ),
  ])
}

const statusWords = ({ columns, choice }: ReplyQuestion) =>
  columns.find(({ name }) => name === choice.status)?.words?.filter(({ word }) => word !== '') ?? []

function wordsForm({ forms }: Visit, path: string, words: readonly { word: string; rows?: number }[]): Content {
  const meanings: Choice[] = [['', 'Unknown'], ...MEANINGS.map(one => [one, capital(one)] as const)]
  const selects = words.map(({ word, rows }) =>
    forms.select(`word.${word}`, html`${text(word)} (${rows === undefined ? 'new' : count(rows, 'row')})`, meanings),
  )
  if (selects.length === 0) return note('That column does not look like a status. Choose the columns again.')
  return card('What does each status mean?', [
    quiet(
      'Choose "Refused" only if the money certainly did not leave: those people can be paid again. "Returned" means that it came back.',
    ),
    forms.form(`${path}/words`, html`<div class="columns">${selects}</div>`, actions(button('Continue', true))),
  ])
}

function readColumns(sent: Submission): Partial<ReplyChoice> {
  const names = (['key', 'status', ...OPTIONAL_COLUMNS] as const).map(name => [name, sent.fields.get(name) ?? ''])
  const dates = sent.text('dates') === '' ? undefined : sent.oneOf('dates', ['dmy', 'mdy'], 'how dates begin')
  return { ...Object.fromEntries(names), matchBy: sent.oneOf('matchBy', MATCH_BY, 'what the column has'), dates }
}

/** @param known the words that have a meaning already */
function readWords({ fields }: Submission, known?: ReplyChoice | null): Partial<ReplyChoice> {
  const meaning = (wanted: string) =>
    [...fields].flatMap(([name, value]) =>
      name.startsWith('word.') && value === wanted ? name.slice('word.'.length) : [],
    )
  const [paid = [], refused = [], returned = []] = MEANINGS.map(meaning)
  if (known)
    return {
      ...known,
      paid: [...known.paid, ...paid],
      refused: [...known.refused, ...refused],
      returned: [...(known.returned ?? USUAL_RETURNED), ...returned],
    }
  if (paid.length + refused.length === 0) throw inputError('bad-words', 'say which status means paid or refused')
  return { paid, refused, returned }
}

/** What recording the file would do, and the first payments that would be unknown or refused. */
const preview = (visit: Visit, pending: Pending) =>
  attempt(visit.store, true, () => ({
    outcome: take(visit, pending),
    doubted: doubtedNotes(visit.store, pending.number),
    unpaid: visit.store.all<Payment>(
      "SELECT * FROM payments WHERE import = ? AND state IN ('unknown', 'refused') ORDER BY state DESC, row LIMIT ?",
      pending.number,
      PAGE_ROWS,
    ),
  }))

function pendingCard(visit: Visit, one: OpenImport, pending: Pending): Content {
  const path = `${one.path}/reply`
  try {
    const { outcome, doubted, unpaid } = preview(visit, pending)
    if ('question' in outcome) {
      const { question } = outcome
      if (question.about === 'words') return wordsForm(visit, path, statusWords(question))
      return columnsForm(visit, path, {
        ...question,
        choice: { ...question.choice, key: question.choice.key || (pending.readAs?.key ?? '') },
      })
    }
    const { states, notes, choice, unknownWords } = outcome
    pending.readAs = choice
    if (choice && unknownWords.length > 0 && !hasOwnWords(pending))
      return wordsForm(
        visit,
        path,
        unknownWords.map(word => ({ word })),
      )
    const unlisted = (states.unknown ?? 0) + (states.refused ?? 0) - unpaid.length
    visit.log('saw', `saw the payments of import ${one.number}`)
    return card('With this file, the import has', [
      figures(
        ...SENT_STATES.map(state => [capital(STATES[state].label), (states[state] ?? 0).toLocaleString('en')] as const),
      ),
      doubted,
      notes.slice(0, MAX_NOTES).map(words => note(text(pageMessage(words)))),
      when(notes.length > MAX_NOTES, () => quiet(`And ${notes.length - MAX_NOTES} more.`)),
      when(unpaid.length, () => paymentsTable(one, unpaid)),
      when(unlisted, () => quiet(`And ${count(unlisted, 'more payment')}, unknown or refused.`)),
      actions(visit.forms.form(`${path}/take`, button('Record these results', true))),
    ])
  } catch (error) {
    return note(describeFailure(error).problem)
  }
}

export function addReply(routes: Routes): void {
  /** Each officer's last upload, in memory until it is recorded. */
  const uploads = new Map<number, Pending>()
  const findPending = ({ user }: Visit, { number }: OpenImport) => {
    const pending = uploads.get(user.number)
    return pending?.number === number ? pending : undefined
  }

  function replyPage(visit: Visit): Page {
    const { forms } = visit
    const one = openImport(visit)
    const path = `${one.path}/reply`
    const pending = findPending(visit, one)
    if (!pending) {
      const hint = "Any CSV or Excel file with a status for each payment, or a bank's XML."
      const form = forms.uploadForm(
        path,
        forms.field('file', 'Reply file', { type: 'file', hint }),
        folded('The file is not UTF-8', forms.select('encoding', 'How was the file saved?', ENCODINGS)),
        actions(button('Read the file', true)),
      )
      return one.page('Follow', card("Upload the provider's reply", form))
    }
    return one.page(
      'Follow',
      pendingCard(visit, one, pending),
      actions(
        when(!isBankFile(pending), () => forms.form(`${path}/again`, button('Choose the columns again'))),
        forms.form(`${path}/cancel`, button('Use another file')),
      ),
    )
  }

  routes.get('/imports/:id/reply', ['officer'], replyPage)
  routes.post(
    '/imports/:id/reply',
    ['officer'],
    visit => {
      const { number, path } = openImport(visit)
      const encoding = visit.sent.text('encoding') || undefined
      uploads.set(visit.user.number, { ...visit.sent.upload(), number, encoding, choice: {} })
      visit.log('changed', `uploaded a reply for import ${number}`)
      return { to: `${path}/reply` }
    },
    { again: replyPage, isUpload: true },
  )
  const step = (name: string, work: (visit: Visit, pending: Pending) => string | undefined) =>
    routes.post(
      `/imports/:id/reply/${name}`,
      ['officer'],
      visit => {
        const one = openImport(visit)
        const pending = findPending(visit, one)
        if (!pending) throw inputError('no-upload', 'the server no longer has the file: upload it again')
        const done = work(visit, pending)
        return done === undefined ? { to: `${one.path}/reply` } : { to: `${one.path}/follow`, done }
      },
      { again: replyPage },
    )
  const choose = (pending: Pending, choice: Partial<ReplyChoice>) => void Object.assign(pending.choice, choice)
  step('columns', ({ sent }, pending) => {
    pending.day = sent.text('day') || undefined
    return choose(pending, readColumns(sent))
  })
  step('words', ({ sent }, pending) => choose(pending, readWords(sent, hasOwnWords(pending) ? null : pending.readAs)))
  step('again', (_, pending) => choose(pending, { key: '', paid: [], refused: [] }))
  step('cancel', ({ user }) => void uploads.delete(user.number))
  step('take', (visit, pending) => {
    visit.change(`recorded the reply ${sourceOf(pending.bytes)} for import ${pending.number}`, () => {
      if ('question' in take(visit, pending)) throw inputError('open-question', 'say first how to read the file')
    })
    uploads.delete(visit.user.number)
    return 'The results are recorded.'
  })
}
