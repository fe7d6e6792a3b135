import { type InputHTMLAttributes, type ReactNode, type Ref, useId, useState } from 'react'
import { useWords } from '../words/words.tsx'

/** The text of a field by its name, trimmed. Ticked boxes are joined by commas. */
export type Typed = (name: string) => string

/** Null if a field is missing or wrong: each then says why, and the first one gets the focus. */
export function typedIn(form: HTMLFormElement | null): Typed | null {
  if (form && !form.checkValidity()) {
    const wrong = form.querySelector<HTMLElement>('input:invalid, textarea:invalid')
    wrong?.closest('details')?.setAttribute('open', '')
    wrong?.focus()
    return null
  }
  const fields = new FormData(form ?? undefined)
  return name => fields.getAll(name).join().trim()
}

interface FormProps {
  sent?(typed: Typed): void
  /** For a form that a wallet's button reads. */
  form?: Ref<HTMLFormElement>
  children: ReactNode
}

/** No form goes to a server. */
export const Form = ({ sent, form = null, children }: FormProps) => (
  <form
    ref={form}
    noValidate // the browser's own messages are in its language, not the page's, and vanish
    onSubmit={event => {
      event.preventDefault()
      const typed = sent && typedIn(event.currentTarget)
      if (typed) sent(typed)
    }}
  >
    {children}
  </form>
)

interface FieldProps extends InputHTMLAttributes<HTMLInputElement | HTMLTextAreaElement> {
  label: string
  hint?: string
  /** Makes it a field of several lines. */
  rows?: number
  /** Codes and accounts go from left to right, and are not corrected. */
  isCode?: boolean
  /** Why the text is wrong. A form is not sent with it. */
  problem?: string
  changed?(text: string): void
  /** Stands beside it, such as a unit. */
  children?: ReactNode
}

export function Field({ label, hint, isCode, problem = '', changed, children, ...input }: FieldProps) {
  const { say } = useWords()
  const id = useId()
  const [fault, setFault] = useState<'missing' | 'number' | 'range' | null>(null)
  const shown = problem || (fault && say(`field.${fault}`, { min: `${input.min}`, max: `${input.max}` }))
  const Input = input.rows ? 'textarea' : 'input'
  return (
    <p className="field">
      <label htmlFor={id} key={label} translate="yes">
        {label}
      </label>
      {hint && (
        <small key={hint} translate="yes" id={`${id}-hint`}>
          {hint}
        </small>
      )}
      <span>
        <Input
          id={id}
          ref={(field: HTMLInputElement | HTMLTextAreaElement | null) => field?.setCustomValidity(problem)}
          dir={isCode ? 'ltr' : 'auto'}
          autoComplete="off"
          autoCapitalize={isCode ? 'off' : 'sentences'}
          spellCheck={isCode ? 'false' : 'true'} // Preact leaves the attribute out for `false`
          aria-invalid={Boolean(shown)}
          aria-describedby={shown ? `${id}-problem` : hint && `${id}-hint`}
          onInvalid={({ currentTarget: { validity } }) =>
            problem || setFault(input.max ? 'range' : validity.patternMismatch ? 'number' : 'missing')
          }
          onChange={({ target }) => {
            setFault(null)
            changed?.(target.value)
          }}
          {...input}
        />
        {children}
      </span>
      {shown && (
        <strong key={shown} translate="yes" id={`${id}-problem`} role="alert">
          {shown}
        </strong>
      )}
    </p>
  )
}

/** One field and its button. @param children the answer */
export function Lookup({ find, children, ...field }: FieldProps & { find(text: string): void }) {
  const { say } = useWords()
  return (
    <Form sent={typed => find(typed('wanted'))}>
      <Field name="wanted" required isCode {...field}>
        <button type="submit" className="main">
          {say('search.button')}
        </button>
      </Field>
      <div role="status">{children}</div>
    </Form>
  )
}

interface ChoiceProps<Value> {
  label: string
  options: readonly Value[]
  textOf(option: Value): string
  value?: Value | null
  changed?(option: NoInfer<Value>): void
}

/** Radio buttons; boxes with `isMany`. `value` is chosen at first. */
export function Choices<Value extends string | number>(props: ChoiceProps<Value> & { name?: string; isMany?: true }) {
  const { say } = useWords()
  const id = useId()
  const [isMissing, setMissing] = useState(false)
  const { label, options, textOf, value, changed, name = id, isMany } = props
  return (
    <fieldset>
      <legend key={label} translate="yes">
        {label}
      </legend>
      {options.map(option => (
        <label key={option}>
          <input
            type={isMany ? 'checkbox' : 'radio'}
            name={name}
            value={option}
            required={!isMany}
            defaultChecked={option === value}
            onInvalid={() => setMissing(true)}
            onChange={() => {
              setMissing(false)
              changed?.(option)
            }}
          />
          <span key={textOf(option)} translate="yes">
            {textOf(option)}
          </span>
        </label>
      ))}
      {isMissing && <strong role="alert">{say('field.missing')}</strong>}
    </fieldset>
  )
}

export function Select({ label, options, textOf, value, changed }: ChoiceProps<number>) {
  const id = useId()
  return (
    <p className="field">
      <label htmlFor={id}>{label}</label>
      <select id={id} value={value ?? ''} onChange={({ target }) => changed?.(Number(target.value))}>
        {options.map(option => (
          <option key={option} value={option}>
            {textOf(option)}
          </option>
        ))}
      </select>
    </p>
  )
}
