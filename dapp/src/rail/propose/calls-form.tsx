import { readCallsFile } from '@nexus/governance/calls-file'
import { decodeText } from '@nexus/kit/tables/text'
import { useState } from 'react'
import { useSuite } from '../../chain/suite.tsx'
import { Field } from '../../ui/form.tsx'
import { OpenFile } from '../../ui/open-file.tsx'
import { Impossible } from '../../wallet/sending.tsx'
import { ActionForm, type FormProps } from './action-form.tsx'
import { useProposeWords } from './words.ts'

/** For whatever has no form of its own. */
export function CallsForm(props: FormProps) {
  const { say } = useProposeWords()
  const { manifest } = useSuite()
  const [text, setText] = useState('')
  function parseJson(): unknown {
    try {
      return JSON.parse(text)
    } catch (cause) {
      throw new Impossible(say('refused.bad-calls'), { cause })
    }
  }
  return (
    <ActionForm {...props} action={() => ({ kind: 'calls', calls: readCallsFile(parseJson(), manifest, props.rail) })}>
      <OpenFile label={say('form.calls-file')} opened={(_, bytes) => setText(decodeText(bytes))} />
      <Field label={say('form.calls')} rows={6} isCode required value={text} changed={setText} />
    </ActionForm>
  )
}
