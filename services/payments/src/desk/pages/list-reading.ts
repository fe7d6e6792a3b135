/** The groups of a list's rows, for which an officer says whether they count. */
import { html } from '@nexus/kit/markup'
import { mergeAnswers } from '@nexus/kit/tables/answers'
import { chooseGroup, groupText, listReadingFacts, listTableFacts } from '@nexus/kit/tables/describe'
import type { ListAnswers, Reading } from '@nexus/kit/tables/question'
import { button, hidden, type Submission } from '../forms.ts'
import { type List, listPath } from '../lists.ts'
import { actions, type Content, folded, quiet, text, when } from '../parts.ts'
import type { Visit } from '../routes.ts'

/** Each group has a choice, and the form says what that was at first. So only what the officer switches is an answer. */
export const readingFields = (
  { forms }: Pick<Visit, 'forms'>,
  reading: Reading,
  listFacts = listReadingFacts,
): Content => [
  reading.groups.map((group, n) => [
    hidden(`group.${n}`, group.rows),
    hidden(`was.${n}`, group.counts ? 'yes' : 'no'),
    forms.select(
      `counts.${n}`,
      groupText(group, reading.currency),
      [
        ['yes', 'They count'],
        ['no', 'They do not count'],
      ],
      { value: group.counts ? 'yes' : 'no' },
    ),
  ]),
  quiet(html`${text(listFacts(reading).join('. '))}.`),
]

export const groupsForm = (visit: Visit, list: List, reading: Reading): Content =>
  when(reading.groups.length, () =>
    folded(
      'Groups of rows',
      visit.forms.form(
        `${listPath(list)}/answers`,
        hidden('groups', 'yes'),
        readingFields(visit, reading, listTableFacts),
        actions(button('Read the list again')),
      ),
    ),
  )

/** Returns the answers with the groups that the officer has switched. */
export function readGroups<Answers extends ListAnswers>({ fields }: Submission, answers: Answers): Answers {
  let all = answers
  for (let n = 0; fields.has(`group.${n}`); n++) {
    const [rows, counts] = [`${fields.get(`group.${n}`)}`, fields.get(`counts.${n}`)]
    if (counts !== null && counts !== fields.get(`was.${n}`))
      all = mergeAnswers(all, chooseGroup({ rows }, counts === 'yes'))
  }
  return all
}
