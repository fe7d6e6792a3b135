import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import { smsLanguages } from '@nexus/kit/sms-languages'
import { findBatch } from '../../store/batches.ts'
import { countTexts, previewTexts, type Wording } from '../../transfers/paid-texts.ts'
import { oldestTexted, TEXTED_DAYS } from '../background.ts'
import { button, hidden } from '../forms.ts'
import { keepWording, lastWording } from '../imports.ts'
import type { Page } from '../layout.ts'
import { pageMessage } from '../messages.ts'
import { actions, type Content, card, figures, linkButton, note, people, quiet, text, when } from '../parts.ts'
import type { Routes, Visit } from '../routes.ts'
import { type OpenImport, openImport } from './import-frame.ts'

const languageName = (code: string): string => new Intl.DisplayNames('en', { type: 'language' }).of(code) ?? code

const readWording = ({ sent }: Visit): Wording => ({
  payer: sent.text('payer'),
  ask: sent.text('ask'),
  language: sent.text('language'),
})

function openTextable(visit: Visit): OpenImport {
  const one = openImport(visit)
  if (!visit.settings.sms)
    throw inputError('no-gateway', 'the server has no SMS gateway: add "sms" to its configuration')
  if ((one.sentAt ?? '') <= oldestTexted(visit.at))
    throw inputError('not-textable', `people are texted for ${TEXTED_DAYS} days after their import is sent`)
  return one
}

const previews = ({ store }: Visit, { number }: OpenImport, wording: Wording): Content =>
  previewTexts(store, number, wording).map(
    one =>
      html`${quiet(`${languageName(one.language)}, ${people(one.people)}`)}<blockquote dir="auto">${one.text}</blockquote>`,
  )

function wordingCard({ store, forms }: Visit, { path }: OpenImport): Content {
  const last = lastWording(store)
  const languages = smsLanguages.map(code => [code, languageName(code)] as const)
  return card('Text each person who is paid', [
    forms.form(
      `${path}/texts/preview`,
      forms.field('payer', 'Who pays', { hint: 'As people know you.', value: last?.payer ?? '' }),
      forms.field('ask', 'Number for questions', { value: last?.ask ?? '' }),
      forms.select('language', 'Language, unless the list has one', languages, { value: last?.language ?? 'en' }),
      actions(button('Show the text', true)),
    ),
  ])
}

function progressCard(visit: Visit, one: OpenImport): Content {
  const { store, forms, background } = visit
  const { sent, waiting, failed, unknown, withoutPhone } = countTexts(store, one.number)
  const problem = background.textProblem(one.number)
  const figure = (name: string, n: number) => n > 0 && ([name, n.toLocaleString('en')] as const)
  return card('Texts', [
    figures(
      ['Sent', sent.toLocaleString('en')],
      ['Waiting', waiting.toLocaleString('en')],
      figure('Number refused', failed),
      figure('No answer', unknown),
      figure('No phone', withoutPhone),
    ),
    when(problem, () => note(text(pageMessage(problem)))),
    quiet(
      'The server texts each person once, also those of this import who are paid later. Corrected payments are in another import: start its texts too.',
    ),
    actions(
      linkButton(`${one.path}/report`, 'Go to the report', true),
      forms.form(`${one.path}/texts/stop`, button('Stop texting')),
    ),
  ])
}

function textsPage(visit: Visit): Page {
  const one = openTextable(visit)
  return one.page('Follow', one.desk.texts ? progressCard(visit, one) : wordingCard(visit, one))
}

export function addTexts(routes: Routes): void {
  const again = { again: textsPage }
  routes.get('/imports/:id/texts', ['officer'], textsPage)
  routes.post(
    '/imports/:id/texts/preview',
    ['officer'],
    visit => {
      const one = openTextable(visit)
      const wording = readWording(visit)
      const fields = Object.entries(wording).map(([name, value]) => hidden(name, value ?? ''))
      const start = visit.forms.form(`${one.path}/texts`, fields, button('Send the texts', true))
      const shown =
        one.sums.paid.people === 0
          ? quiet('Nobody is paid yet. Each person gets a text once they are.')
          : previews(visit, one, wording)
      return one.page(
        'Follow',
        card('What people will read', [
          shown,
          when(findBatch(visit.store, one.number), () =>
            quiet("A cover's triggers and readings follow, which can take several SMS."),
          ),
          actions(start, linkButton(`${one.path}/texts`, 'Back')),
        ]),
      )
    },
    again,
  )
  routes.post(
    '/imports/:id/texts',
    ['officer'],
    async visit => {
      const { store, change, background } = visit
      const { number, path } = openTextable(visit)
      const wording = readWording(visit)
      previewTexts(store, number, wording)
      change(`started the texts of import ${number}`, () => keepWording(store, number, wording))
      await background.nudge()
      return { to: `${path}/texts` }
    },
    again,
  )
  routes.post('/imports/:id/texts/stop', ['officer'], visit => {
    const { number, path } = openImport(visit)
    visit.change(`stopped the texts of import ${number}`, () => keepWording(visit.store, number, null))
    return { to: `${path}/follow`, done: 'The server starts no more texts.' }
  })
}
