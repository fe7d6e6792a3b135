import { useState } from 'react'
import { Field } from './form.tsx'
import { messageOf } from './message.ts'

interface OpenFileProps {
  label: string
  /** @param text of the file, if it is one in UTF-8 @throws where the file is wrong */
  opened(text: string, bytes: Uint8Array, name: string): void
  /** Says why `opened` threw. */
  explain?(error: unknown): string
  /** Endings of the names of files. */
  types?: string
}

/** The browser's own way to choose a file. It is read here and goes nowhere. */
export function OpenFile({ label, opened, explain = messageOf, types = '.json,.jsonl,.txt' }: OpenFileProps) {
  const [problem, setProblem] = useState('')
  async function open(file: File): Promise<void> {
    const bytes = new Uint8Array(await file.arrayBuffer())
    opened(new TextDecoder().decode(bytes), bytes, file.name)
    setProblem('')
  }
  return (
    <>
      <Field
        label={label}
        type="file"
        accept={types}
        onChange={({ target }) => {
          const [file] = ('files' in target && target.files) || []
          if (file) open(file).catch(error => setProblem(explain(error)))
          target.value = '' // so that the same file can be chosen again
        }}
      />
      {problem && <p role="alert">{problem}</p>}
    </>
  )
}
