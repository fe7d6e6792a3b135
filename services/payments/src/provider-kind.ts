import { inputError } from '@nexus/kit/errors'
import { plainName } from '@nexus/kit/tables/dialect'
import { isBank, paysCash, type Template } from './template.ts'

/** `files`: a bank or provider that takes our files as they are. `cash` has no connection. The others have an API of their own. */
export type ProviderKind = 'pawapay' | 'stellar' | 'token' | 'cash' | 'files'

/** The columns that each connection reads from our file, and its word for "paid". */
const FORMS = [
  { kind: 'pawapay', columns: ['paymentid', 'phone', 'amount', 'currency'], paid: 'completed' },
  { kind: 'stellar', columns: ['paymentid', 'phone', 'amount', 'verification'], paid: 'success' },
  { kind: 'token', columns: ['paymentid', 'account', 'amount'], paid: 'paid' },
] as const

/** Whom a template is for. A ledger keeps a copy of the template and not its name, so its form must tell. */
export function providerKind(template: Template): ProviderKind {
  if (isBank(template)) return 'files'
  if (paysCash(template)) return 'cash'
  const names = template.file.columns.map(({ name }) => plainName(name))
  const form = FORMS.find(
    ({ columns, paid }) => columns.every(name => names.includes(name)) && template.results.paid.includes(paid),
  )
  return form?.kind ?? 'files'
}

type Kinds = Partial<Record<Exclude<ProviderKind, 'files' | 'cash'>, unknown>>

export const connectionKind = ({ pawapay, stellar, token }: Kinds): ProviderKind =>
  stellar ? 'stellar' : token ? 'token' : pawapay ? 'pawapay' : 'files'

/** @throws NexusError `wrong-connection` */
export function requireFit(number: number, template: Template, connection: Kinds): void {
  if (providerKind(template) === connectionKind(connection)) return
  throw inputError(
    'wrong-connection',
    `import ${number} is for "${template.title}", and this connection is for another kind of provider: check --connection`,
    { number },
  )
}
