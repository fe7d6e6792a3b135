import { inputError } from '@nexus/kit/errors'
import { MAX_DOCUMENT_BYTES } from '@nexus/payments/formats/cash/documents'
import { useState } from 'react'
import { Camera } from './camera.tsx'
import { useCell } from './context.ts'

interface FieldProps {
  label: string
  action: string
  isNumeric?: boolean
  onText(text: string): Promise<unknown>
}

/** One field with its button. After a failure the text stays, so that a typing error can be corrected. */
export function Field({ label, action, isNumeric, onText }: FieldProps) {
  const { attempt } = useCell()
  return (
    <form
      onSubmit={event => {
        event.preventDefault()
        const form = event.currentTarget
        attempt(() => onText(`${new FormData(form).get('text')}`).then(() => form.reset()))
      }}
    >
      <label>
        {label}
        <input
          name="text"
          required
          dir="ltr"
          autoComplete="off"
          autoCapitalize="characters"
          spellCheck={false}
          inputMode={isNumeric ? 'decimal' : 'text'}
        />
      </label>
      <button type="submit">{action}</button>
    </form>
  )
}

export function CodeInput({ label, onText }: Pick<FieldProps, 'label' | 'onText'>) {
  const { say, attempt } = useCell()
  const [isScanning, setScanning] = useState(false)
  return (
    <>
      {isScanning && (
        <Camera
          onText={text => {
            setScanning(false)
            attempt(() => onText(text))
          }}
        />
      )}
      <button type="button" className="main" onClick={() => setScanning(!isScanning)}>
        {say(isScanning ? 'cancel' : 'scan')}
      </button>
      <Field label={label} action={say('check')} onText={onText} />
    </>
  )
}

/** One file that fails stops no other. */
export function FileInput({ label, onFile }: { label: string; onFile(file: File): Promise<void> }) {
  const { attempt } = useCell()
  const read = async (file: File) => {
    if (file.size > MAX_DOCUMENT_BYTES) throw inputError('too-large', `${file.name} is too large`)
    await onFile(file)
  }
  return (
    <label className="button">
      {label}
      <input
        type="file"
        multiple
        onChange={({ currentTarget }) => {
          const files = [...(currentTarget.files ?? [])]
          currentTarget.value = ''
          attempt(() => Promise.all(files.map(read)))
        }}
      />
    </label>
  )
}
