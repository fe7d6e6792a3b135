import { useEffect, useRef, useState } from 'react'
import { messageOf } from '../../ui/message.ts'
import { type StudioKey, useStudioWords } from '../words.ts'

const HEADLINES = new Map<unknown, StudioKey>([
  ['rule-reversed', 'failure.rule'],
  ['too-late', 'failure.too-late'],
  ['not-listed', 'failure.not-listed'],
  ['history-differs', 'failure.differs'],
  ['rehearsal-failed', 'failure.rehearsal'],
  ['node-unavailable', 'failure.node'],
  ['busy', 'failure.node'],
  ['no-bonds', 'failure.no-bonds'],
])

/** A sentence in the reader's language, and the SDK's own, which is in English. */
export function Failure({ error }: { error: unknown }) {
  const { say } = useStudioWords()
  if (error === undefined) return null
  return (
    <div role="alert" className="warning" key={messageOf(error)}>
      <strong>{say(HEADLINES.get(Object(error).code) ?? 'failure.other')}</strong>
      <p lang="en" dir="ltr">
        {messageOf(error)}
      </p>
    </div>
  )
}

/** Warnings of the SDK. */
export const Notes = ({ notes }: { notes: readonly string[] }) =>
  notes.length > 0 && (
    <div className="warning" lang="en" dir="ltr">
      {notes.map(note => (
        <p key={note}>{note}</p>
      ))}
    </div>
  )

/** Work that a button starts. Its result is dropped if it was cancelled or started again, or if the reader has left. */
export function useTask() {
  const { say } = useStudioWords()
  const [state, setState] = useState<{ isRunning?: true; error?: unknown }>({})
  const turns = useRef(0)
  useEffect(() => () => void turns.current++, [])
  async function run<T>(work: () => Promise<T>, done: (result: T) => void): Promise<void> {
    const turn = ++turns.current
    setState({ isRunning: true })
    try {
      const result = await work()
      if (turn !== turns.current) return
      setState({})
      done(result)
    } catch (error) {
      if (turn === turns.current) setState({ error })
    }
  }
  function cancel(): void {
    turns.current++
    setState({})
  }
  const status = (
    <>
      <p role="status" className="working">
        {state.isRunning && say('studio.working')}
      </p>
      <Failure error={state.error} />
    </>
  )
  return { run, cancel, status, error: state.error }
}
