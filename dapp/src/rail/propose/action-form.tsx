import type { RailAction } from '@nexus/governance/rail/actions/action'
import type { RailView } from '@nexus/governance/rail/read'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { useSuite } from '../../chain/suite.tsx'
import { Field, Form, type Typed } from '../../ui/form.tsx'
import { Loading } from '../../ui/loading.tsx'
import { messageOf } from '../../ui/message.ts'
import { Impossible } from '../../wallet/sending.tsx'
import { useRailWords } from '../words.ts'
import { Confirmation } from './confirmation.tsx'
import { type Draft, readDraft } from './draft.ts'
import { refusalText } from './refusals.ts'
import { useProposeWords } from './words.ts'

export interface FormProps {
  rail: RailView
  kind: RailAction['kind']
}

interface ActionFormProps extends FormProps {
  /** @throws Impossible */
  action(typed: Typed): RailAction | Promise<RailAction>
  /** Stands in the place of the form: that its choices are loading, or that there are none. */
  instead?: ReactNode
  /** A step that the reader must take first. It follows the refusal. */
  remedy?: ReactNode
  children: ReactNode
}

/** The fields of an action and the reason for it, and then its confirmation. The form keeps its values meanwhile. */
export function ActionForm({ rail, kind, action, instead, remedy, children }: ActionFormProps) {
  const words = useProposeWords()
  const { say } = words
  const titles = useRailWords()
  const suite = useSuite()
  const [draft, setDraft] = useState<Draft | null>(null)
  const [isReading, setReading] = useState(false)
  const [error, setError] = useState<unknown>(null)
  const top = useRef<HTMLDivElement>(null)

  async function preview(typed: Typed): Promise<void> {
    if (isReading) return
    setReading(true)
    setError(null)
    try {
      setDraft(await readDraft(suite, rail, await action(typed), typed('reason')))
    } catch (thrown) {
      setError(thrown)
    }
    setReading(false)
  }

  // The button that was pressed is gone then, so the keyboard goes on at the top.
  const shown = useRef(draft)
  useEffect(() => {
    if (shown.current === draft) return
    shown.current = draft
    top.current?.closest('main')?.focus({ preventScroll: true })
    window.scrollTo(0, 0)
  }, [draft])

  return (
    <div ref={top}>
      {draft && <Confirmation rail={rail} draft={draft} edit={() => setDraft(null)} />}
      <div hidden={draft !== null}>
        <h1>{titles.say(`action.${kind}`)}</h1>
        <p>{say(`about.${kind}`)}</p>
        {instead || (
          <Form sent={preview}>
            {children}
            <Field label={say('form.reason')} hint={say('form.public')} name="reason" required rows={3} />
            <p className="actions">
              <button type="submit" className="main">
                {say('form.preview')}
              </button>
            </p>
          </Form>
        )}
        {isReading && <Loading />}
        {error !== null && (
          <div role="alert" className="warning">
            <p>{refusalText(words, error)}</p>
            {!(error instanceof Impossible) && (
              <p className="source" lang="en" dir="ltr">
                {messageOf(error).split('\n')[0]}
              </p>
            )}
          </div>
        )}
        {remedy}
      </div>
    </div>
  )
}
