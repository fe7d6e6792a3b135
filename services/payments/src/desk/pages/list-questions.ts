/** What a file leaves open: its columns, its sheet, its letters or its decimal mark. */

import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import { excerpt } from '@nexus/kit/refusal'
import { mergeAnswers } from '@nexus/kit/tables/answers'
import { wordOf } from '../../people/lists/columns.ts'
import type { Problem } from '../../people/lists/problem.ts'
import type { FieldChoice, ListQuestion } from '../../people/lists/question.ts'
import { button, type Choice, hidden, type Submission } from '../forms.ts'
import { type Answers, type List, listPath } from '../lists.ts'
import { pageMessage } from '../messages.ts'
import { actions, type Content, capital, card, folded, quiet, when } from '../parts.ts'
import type { Visit } from '../routes.ts'
import { readGroups, readingFields } from './list-reading.ts'

const TITLES = { encoding: 'How was the file saved?', decimalMark: 'Which sign marks decimals?', sheet: 'Which sheet?' }
const MARKS: Readonly<Record<string, string>> = {
  '.': 'A point: 4.500 is 4½, and 4,500 is 4500',
  ',': 'A comma: 4.500 is 4500, and 4,500 is 4½',
}

/** The officer's answer about decimals, which can be changed. */
export const decimalsForm = ({ forms }: Visit, list: List): Content =>
  when(list.answers.decimalMark, () =>
    folded(
      `Decimals follow a ${list.answers.decimalMark === '.' ? 'point' : 'comma'}`,
      forms.form(
        `${listPath(list)}/answers`,
        forms.select('decimalMark', TITLES.decimalMark, Object.entries(MARKS), {
          value: list.answers.decimalMark ?? '',
        }),
        actions(button('Read the amounts again')),
      ),
    ),
  )

/** Lets the rows count that are held for what one column says. */
export function harmlessForm({ forms }: Visit, list: List, problems: readonly Problem[]): Content {
  const remedies = problems.flatMap(({ remedies = [] }) => remedies)
  const columns = [...new Set(remedies.flatMap(({ name, value }) => (name === 'ignoreColumn' ? value : [])))]
  return when(columns.length, () =>
    folded(
      'A column of remarks or statuses is harmless',
      forms.form(
        `${listPath(list)}/answers`,
        forms.select(
          'harmless',
          'Column',
          columns.map(name => [name, name]),
        ),
        quiet(
          'The next file with these columns is asked only about new values. A row stays held if it says that its person has died or must not be paid.',
        ),
        actions(button('Release its rows')),
      ),
    ),
  )
}

/** A header with a value from below it, which is how people know their columns. */
export const headerChoices = (headers: readonly { name: string; samples: string[] }[]): Choice[] =>
  headers.map(({ name, samples: [sample] }) => [name, sample ? `${name} (${excerpt(sample)})` : name])

const isMain = ({ isRequired, chosen, column, candidates }: FieldChoice): boolean =>
  isRequired || column === 'name' || column === 'amount' || (chosen === null && candidates.length > 1)

export function questionCard({ forms }: Visit, list: List, question: ListQuestion): Content {
  const action = `${listPath(list)}/answers`
  const why = when(question.message, () => quiet(pageMessage(question.message)))
  const go = actions(button('Continue', true))
  if (question.about === 'purpose') return why
  if (question.about === 'meaning')
    return card(`Does the column of the ${wordOf(question.column)} mean something else?`, [
      why,
      quiet('If these people are paid there, discard the list, and upload it for a provider of their country.'),
      forms.form(
        action,
        hidden('otherMeaning', question.column),
        actions(button('It means something else, such as the origin')),
      ),
      quiet('Your answer is kept for the next file with these columns.'),
    ])
  if (question.about !== 'columns') {
    const choices = question.choices.map(one => [one, (question.about === 'decimalMark' && MARKS[one]) || one] as const)
    return card(TITLES[question.about], [
      question.about === 'decimalMark' ? quiet('The amounts in this file can be read in two ways.') : why,
      forms.form(action, forms.select('choice', 'Your answer', [['', 'Choose one'], ...choices]), go),
    ])
  }
  const choices: Choice[] = [['', 'Not in the file'], ...headerChoices(question.headers)]
  const { proposal } = question
  const selects = (fields: readonly FieldChoice[]) =>
    html`<div class="columns">${fields.map(({ column, label, chosen, suggested }) => forms.select(`column.${column}`, capital(label), choices, { value: chosen ?? suggested ?? '' }))}</div>`
  const isShown = (one: FieldChoice) =>
    isMain(one) || Boolean(one.suggested) || (list.answers.sale !== undefined && one.column === 'place')
  return card('Which column is which?', [
    why,
    when(proposal?.answers.ignoreColumn?.length || question.doubtful, () =>
      quiet('Check the columns and the groups below. If you continue, the others count as harmless.'),
    ),
    forms.form(
      action,
      selects(question.fields.filter(isShown)),
      proposal ? readingFields({ forms }, proposal.reading) : '',
      folded(
        'The same amount for everybody',
        forms.field('amount', 'Amount for each person', { value: list.answers.amount ?? '', isOptional: true }),
      ),
      folded('More columns', selects(question.fields.filter(one => !isShown(one)))),
      go,
    ),
    quiet('Your choice is kept for the next file with these columns.'),
  ])
}

/** Columns that the import found by itself stay as they are: it may be checking several. */
export function readAnswer(sent: Submission, list: List, question: ListQuestion): Partial<Answers> {
  if (question.about === 'purpose') throw inputError('which-purpose', question.message)
  const ignore = (more: readonly string[]) => [...new Set([...(list.answers.ignoreColumn ?? []), ...more])]
  if (sent.fields.has('harmless')) return { ignoreColumn: ignore([sent.required('harmless', 'a column')]) }
  const { includeRows, excludeRows } = list.answers
  if (sent.fields.has('groups')) return readGroups(sent, { includeRows, excludeRows })
  if (sent.fields.has('decimalMark')) return { decimalMark: sent.oneOf('decimalMark', ['.', ','], 'a sign') }
  if (question.about === 'meaning')
    return { columns: { ...list.answers.columns, [sent.oneOf('otherMeaning', [question.column], 'a column')]: '' } }
  if (question.about === 'decimalMark') return { decimalMark: sent.oneOf('choice', ['.', ','], 'a sign') }
  if (question.about !== 'columns') return { [question.about]: sent.oneOf('choice', question.choices, 'an answer') }
  const chosen = question.fields.flatMap(({ column, chosen, candidates, isRequired }) => {
    const header = sent.fields.get(`column.${column}`)
    // A list of members goes on without IDs unasked.
    const isOpen = chosen !== null || candidates.length > 0 || (column === 'person' && isRequired && !list.answers.sale)
    const isAnswer = header !== null && header !== chosen && (header !== '' || isOpen)
    return isAnswer ? [[column, header]] : []
  })
  // The form has sent the columns, so of the proposal only the rest counts.
  const {
    columns: _,
    ignoreColumn = question.proposal ? [] : question.doubtful,
    ...proposed
  } = question.proposal?.answers ?? {}
  return {
    ...readGroups(sent, mergeAnswers({ includeRows, excludeRows }, proposed)),
    columns: { ...list.answers.columns, ...Object.fromEntries(chosen) },
    amount: sent.text('amount') || undefined,
    ...(ignoreColumn && {
      ignoreColumn: ignore(ignoreColumn.filter(name => !chosen.some(([, header]) => header === name))),
    }),
  }
}
