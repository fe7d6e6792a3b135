import { isSealed, openSealed, unsealedName } from '../../formats/sealed.ts'
import { requireEncrypted } from '../../store/encryption/personal.ts'
import { ledgerIdentity } from '../../store/ledger-identity.ts'
import { findParts } from '../../store/owed/parts.ts'
import { button } from '../forms.ts'
import type { Page } from '../layout.ts'
import { addList, listPurposes, requireProvider, settleList } from '../lists.ts'
import { actions, folded, note, when } from '../parts.ts'
import type { Routes, Visit } from '../routes.ts'

const MAX_SUGGESTIONS = 20
const NO_PROVIDER =
  'This desk has no provider for lists. Ask whoever runs it to add one to "providers" in its settings.'

function uploadPage({ store, forms, settings, query }: Visit): Page {
  const providers = settings.providers.map(({ name, template }) => [name, `${name} (${template.currency})`] as const)
  if (providers.length === 0) return { title: 'Upload a list', content: note(NO_PROVIDER), isNarrow: true }
  return {
    title: 'Upload a list',
    stepper: { current: 'List', reached: 'List', links: {} },
    isNarrow: true,
    content: forms.uploadForm(
      '/lists',
      forms.field('file', 'List of people', {
        type: 'file',
        hint: 'CSV or Excel, such as an export of Kobo or ODK. It can be sealed with age.',
      }),
      forms.field('purpose', 'Purpose', {
        hint: 'Each person is paid once for a purpose. For a corrected list, use the same one.',
        value: query.get('purpose') ?? '',
        suggestions: listPurposes(store).slice(0, MAX_SUGGESTIONS),
      }),
      forms.select('provider', 'Provider', providers),
      folded(
        'The list has IDs of its own',
        forms.field('cooperative', 'Cooperative', {
          hint: 'If each cooperative numbers its own members. Give the same name each time.',
          isOptional: true,
        }),
      ),
      folded(
        'Pay one place a day',
        forms.field('firstDay', 'First day', {
          type: 'date',
          hint: 'So that agents have enough cash. The list needs a column of places.',
          isOptional: true,
        }),
      ),
      when(findParts(store).size, () =>
        forms.checkbox('rests', 'Pay the rests of payments of which only a part arrived'),
      ),
      actions(button('Check the list', true)),
    ),
  }
}

/** The form's file, unsealed. @throws NexusError if the ledger could not keep it encrypted */
export async function openUpload({ store, sent }: Pick<Visit, 'store' | 'sent'>) {
  requireEncrypted(store)
  const { name, bytes } = sent.upload()
  const opened = isSealed(bytes) ? await openSealed(bytes, [(await ledgerIdentity(store)).identity]) : bytes
  return { file: unsealedName(name), bytes: opened }
}

export function addUpload(routes: Routes): void {
  routes.get('/lists/new', ['officer'], uploadPage)
  routes.post(
    '/lists',
    ['officer'],
    async ({ store, settings, user, at, sent, log }) => {
      const { file, bytes } = await openUpload({ store, sent })
      const purpose = sent.required('purpose', 'the purpose')
      const provider = requireProvider(settings, sent.text('provider')).name
      const firstDay = sent.text('firstDay')
      return store.atomically(() => {
        const number = addList(store, {
          purpose,
          provider,
          file,
          bytes,
          answers: {
            corrections: [],
            leftOut: [],
            awaitsChanges: true,
            cooperative: sent.text('cooperative') || undefined,
            rests: sent.fields.has('rests') || undefined,
            ...(firstDay ? { firstDay } : {}),
          },
          editors: [user.name],
          changedAt: at,
        })
        settleList(store, number, { settings, by: user.name, at }) // a file that cannot be read is not kept
        log('changed', `uploaded list ${number}`)
        return { to: `/lists/${number}` }
      })
    },
    { again: uploadPage, isUpload: true },
  )
}
