import type { Credential } from '@nexus/governance/identity/credential'
import { decodeCredential, toCredentialLink } from '@nexus/governance/identity/encoding'
import { NexusError } from '@nexus/kit/errors'
import { useMemo, useState } from 'react'
import { Field, Form } from '../ui/form.tsx'
import { Card, Grid, Page } from '../ui/layout.tsx'
import { IssueCard } from './issue.tsx'
import { readFileText } from './read-file.ts'
import { CredentialView } from './view.tsx'
import { useCredentialWords } from './words.ts'
import './credential.css'

function tryDecode(text: string): Credential | null {
  try {
    return decodeCredential(text)
  } catch (error) {
    if (error instanceof NexusError) return null
    throw error
  }
}

/** @param code the credential, as its link has it; empty for the page that opens one */
export function CredentialPage({ code }: { code: string }) {
  const { say } = useCredentialWords()
  const credential = useMemo(() => tryDecode(`#/credential/${code}`), [code])
  const [isUnreadable, setUnreadable] = useState(code !== '')
  if (credential) return <CredentialView credential={credential} code={code} />

  /** A scanned link may name any site. The credential is checked on this one. */
  function open(text: string): void {
    const found = tryDecode(text)
    if (found) window.location.hash = toCredentialLink('', found)
    setUnreadable(!found)
  }
  return (
    <Page title={say('credential.title')} lead={say('credential.lead')} className="credential">
      <Grid columns={2}>
        <Card title={say('credential.check')}>
          <Field
            label={say('credential.file')}
            hint={say('credential.private')}
            type="file"
            accept=".json,.jsonld,.txt,image/*"
            onChange={({ target }) => {
              const [file] = ('files' in target && target.files) || []
              if (file) readFileText(file).then(open, () => setUnreadable(true))
              target.value = ''
            }}
          />
          <Form sent={typed => open(typed('text'))}>
            <Field name="text" label={say('credential.text')} rows={3} required isCode />
            <button type="submit" className="main">
              {say('credential.check')}
            </button>
          </Form>
          {isUnreadable && <p role="alert">{say('credential.unreadable')}</p>}
        </Card>
        <IssueCard />
      </Grid>
    </Page>
  )
}
