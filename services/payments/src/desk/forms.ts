import { inputError } from '@nexus/kit/errors'
import type { Markup } from '@nexus/kit/markup'
import { html, nothing } from '@nexus/kit/markup'
import { type Content, when } from './parts.ts'

export const MAX_UPLOAD_BYTES = 32 * 1024 * 1024
const MAX_TEXT = 500

export interface Upload {
  name: string
  bytes: Uint8Array
}

/** What a browser sent. */
export class Submission {
  readonly fields: URLSearchParams
  readonly file: Upload | undefined
  constructor(fields = new URLSearchParams(), file?: Upload) {
    this.fields = fields
    this.file = file
  }

  /** One line of text; empty if it is missing. */
  text(name: string): string {
    const value = (this.fields.get(name) ?? '').replace(/[\s\p{Cc}]+/gu, ' ').trim()
    if (value.length > MAX_TEXT)
      throw inputError('too-long', `a field has more than ${MAX_TEXT} characters: shorten it`)
    return value
  }

  required(name: string, what: string): string {
    const value = this.text(name)
    if (value === '') throw inputError('missing', `enter ${what}`)
    return value
  }

  oneOf<T extends string>(name: string, choices: readonly T[], what: string): T {
    const choice = choices.find(one => one === this.fields.get(name))
    if (choice === undefined) throw inputError('missing', `choose ${what}`)
    return choice
  }

  upload(): Upload {
    if (!this.file?.bytes.length) throw inputError('missing', 'choose a file that is not empty')
    return this.file
  }
}

/** Reads a form with a file, in memory. */
export async function parseMultipart(type: string, body: Uint8Array<ArrayBuffer>): Promise<Submission> {
  const parts = await new Response(body, { headers: { 'content-type': type } }).formData().catch(cause => {
    throw inputError('bad-form', 'the upload arrived damaged: try again', {}, cause)
  })
  const fields = new URLSearchParams()
  let file: Upload | undefined
  for (const [name, value] of parts)
    if (typeof value === 'string') fields.append(name, value)
    else
      file = {
        name: value.name.replace(/^.*[\\/]|\p{C}/gu, '').slice(-120),
        bytes: new Uint8Array(await value.arrayBuffer()),
      }
  return new Submission(fields, file)
}

export const hidden = (name: string, value: string | number): Markup =>
  html`<input type="hidden" name="${name}" value="${value}">`

export const button = (label: string, isMain = false): Markup =>
  html`<button${isMain ? html` class="main"` : nothing}>${label}</button>`

/** One of several buttons of a form. @param context tells screen readers which row it is about */
export const choiceButton = (name: string, value: string, label: string, context = ''): Markup =>
  html`<button name="${name}" value="${value}"${when(context, () => html` aria-label="${label}: ${context}"`)}>${label}</button>`

export type Choice = readonly [value: string, label: string]

interface FieldOptions {
  value?: string
  hint?: Content
  type?: 'text' | 'date' | 'file' | 'password'
  isOptional?: boolean
  autocomplete?: string
  /** Values that the browser offers. */
  suggestions?: readonly string[]
}

/** Makes the forms of one page. After an error, fields show again what the person had entered. */
export function createForms(proof: string, sent: Submission) {
  let fields = 0
  const wrap = (label: Content, hint: Content | undefined, control: (attributes: Markup) => Markup) => {
    const id = `field-${++fields}`
    const described = when(hint, () => html` aria-describedby="${id}-hint"`)
    return html`<div class="field"><label for="${id}">${label}</label>${when(hint, () => html`<small id="${id}-hint">${hint ?? ''}</small>`)}<span>${control(html`id="${id}"${described}`)}</span></div>`
  }
  const post = (action: string, content: Content, attributes: Markup) =>
    html`<form method="post" action="${action}"${attributes}>${when(proof, () => hidden('proof', proof))}${content}</form>`
  return {
    form: (action: string, ...content: Content[]): Markup => post(action, content, nothing),
    /** A button elsewhere on the page can send it by its ID. */
    namedForm: (id: string, action: string, ...content: Content[]): Markup => post(action, content, html` id="${id}"`),
    uploadForm: (action: string, ...content: Content[]): Markup =>
      post(action, content, html` enctype="multipart/form-data"`),

    field(name: string, label: Content, options: FieldOptions = {}): Markup {
      const { type = 'text', autocomplete = 'off', isOptional, hint, suggestions = [] } = options
      const value = type === 'password' ? '' : (sent.fields.get(name) ?? options.value ?? '')
      return wrap(
        label,
        hint,
        attributes =>
          html`<input ${attributes} name="${name}" type="${type}" value="${value}" dir="auto" autocomplete="${autocomplete}"${isOptional ? nothing : html` required`}${when(suggestions.length, () => html` list="${name}-list"`)}>${when(suggestions.length, () => html`<datalist id="${name}-list">${suggestions.map(one => html`<option value="${one}"></option>`)}</datalist>`)}`,
      )
    },

    select(name: string, label: Content, choices: readonly Choice[], { value, hint }: FieldOptions = {}): Markup {
      const chosen = sent.fields.get(name) ?? value
      const options = choices.map(
        ([one, words]) => html`<option value="${one}"${one === chosen ? html` selected` : nothing}>${words}</option>`,
      )
      return wrap(label, hint, attributes => html`<select ${attributes} name="${name}">${options}</select>`)
    },

    checkbox: (name: string, label: Content, isChecked = false): Markup =>
      html`<label class="check"><input type="checkbox" name="${name}" value="yes"${isChecked || sent.fields.has(name) ? html` checked` : nothing}>${label}</label>`,
  }
}
export type Forms = ReturnType<typeof createForms>
