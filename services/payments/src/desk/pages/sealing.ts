/** Lists that travel between colleagues are sealed with age. */
import { html } from '@nexus/kit/markup'
import { decodeText } from '@nexus/kit/tables/text'
import { fingerprint, readRecipients, sealList } from '../../formats/sealed.ts'
import { importAsList } from '../../people/lists/as-list.ts'
import type { ImportRow } from '../../store/ledger.ts'
import { ledgerIdentity } from '../../store/ledger-identity.ts'
import { button } from '../forms.ts'
import type { Page } from '../layout.ts'
import { actions, card, linkButton, quiet } from '../parts.ts'
import { type Routes, readNumber, type Visit } from '../routes.ts'

const MAX_IMPORTS = 100

async function sealingPage({ store, forms }: Visit): Promise<Page> {
  const imports = store
    .all<ImportRow>(
      'SELECT * FROM imports WHERE isReplaced = 0 AND erasedAt IS NULL ORDER BY number DESC LIMIT ?',
      MAX_IMPORTS,
    )
    .map(({ number, purpose }) => [`${number}`, `${purpose} (import ${number})`] as const)
  const { recipient } = await ledgerIdentity(store)
  const sending = card(
    'Send a list to a colleague',
    imports.length === 0
      ? quiet('Submit a list first.')
      : forms.uploadForm(
          '/sealing',
          forms.select('import', 'List', imports),
          forms.field('file', "Your colleague's public key", {
            type: 'file',
            hint: 'Only its owner can open the list.',
          }),
          actions(button('Download the sealed list', true)),
        ),
  )
  const receiving = card('Receive a sealed list', [
    html`<p>Send your colleague this desk's public key. Then upload the sealed file like any list.</p>`,
    quiet(html`Compare its fingerprint by phone:<br><code>${fingerprint(recipient)}</code>`),
    actions(linkButton('/sealing/key', 'Download the public key')),
  ])
  return {
    title: 'Sealed lists',
    section: '/sealing',
    content: html`<div class="columns">${sending}${receiving}</div>`,
  }
}

export function addSealing(routes: Routes): void {
  routes.get('/sealing', ['officer'], sealingPage)
  routes.get('/sealing/key', ['officer'], async ({ store }) => ({
    name: 'desk-public-key.txt',
    body: `${(await ledgerIdentity(store)).recipient}\n`,
  }))
  routes.post(
    '/sealing',
    ['officer'],
    async ({ store, sent, log }) => {
      const number = readNumber(sent.text('import'))
      const recipients = readRecipients(decodeText(sent.upload().bytes), 'the file')
      const body = await sealList(Buffer.from(importAsList(store, number)), recipients)
      log('downloaded', `sealed import ${number} for the key ${recipients.map(fingerprint).join(' and ')}`)
      return { name: `import-${number}.csv.age`, body }
    },
    { again: sealingPage, isUpload: true },
  )
}
