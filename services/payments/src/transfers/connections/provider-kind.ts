import { inputError } from '@nexus/kit/errors'
import { plainName } from '@nexus/kit/tables/dialect'
import type { z } from 'zod'
import * as providers from '../../../providers/index.ts'
import { isBank, paysCash, type Template } from '../../formats/template.ts'
import type { Provider } from './provider.ts'

type ProviderName = keyof typeof providers
type Listed = Provider & { name: ProviderName }
type Kinds = Partial<Record<ProviderName, unknown>>

/** `files`: a bank or provider that takes our files as they are. `cash` has no connection. The others have an API of their own. */
export type ProviderKind = ProviderName | 'cash' | 'files'

export const listProviders = (): Listed[] =>
  Object.entries(providers).map(([name, provider]) => ({ ...provider, name: name as ProviderName })) // its own keys

type Fields = { -readonly [Name in ProviderName]: z.ZodOptional<(typeof providers)[Name]['settings']> }

/** The providers' fields in a connection file. */
export const providerFields = () =>
  Object.fromEntries(listProviders().map(({ name, settings }) => [name, settings.optional()])) as Fields // each under its own name

/** Whom a template is for. Undefined for files and cash. */
export function templateProvider(template: Template): Listed | undefined {
  if (isBank(template) || paysCash(template)) return undefined
  if (template.provider !== undefined) return listProviders().find(({ name }) => name === template.provider)
  const names = template.file.columns.map(({ name }) => plainName(name))
  return listProviders().find(
    ({ templateForm: form }) =>
      form?.columns.every(name => names.includes(name)) && template.results.paid.includes(form.paid),
  )
}

/** Undefined for one that takes files. */
export const connectionProvider = (connection: Kinds): Listed | undefined =>
  listProviders().findLast(({ name }) => connection[name] !== undefined)

export const providerKind = (template: Template): ProviderKind =>
  templateProvider(template)?.name ?? (paysCash(template) ? 'cash' : 'files')

export const connectionKind = (connection: Kinds): ProviderKind => connectionProvider(connection)?.name ?? 'files'

/** @throws NexusError `wrong-connection` */
export function requireFit(number: number, template: Template, connection: Kinds): void {
  if (providerKind(template) === connectionKind(connection)) return
  throw inputError(
    'wrong-connection',
    `import ${number} is for "${template.title}", and this connection is for another kind of provider: choose another connection`,
    { number },
  )
}
