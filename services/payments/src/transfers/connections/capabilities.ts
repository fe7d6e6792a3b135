/** What the core asks of a provider besides payouts. */
import { inputError } from '@nexus/kit/errors'
import { httpTransport, type Transport } from '@nexus/runtime/http/transport'
import { isBank, paysPhones, type Template } from '../../formats/template.ts'
import { NO_HISTORY } from '../../store/history.ts'
import { memoryNotes } from '../../store/notes.ts'
import { type Connection, openAccount } from './connection.ts'
import type { Deposits } from './deposits.ts'
import { connectionProvider, listProviders, templateProvider } from './provider-kind.ts'
import type { Statement, StatementQuery } from './statement.ts'

const describeNeed = (): string => {
  const able = listProviders().filter(({ premiums }) => premiums)
  return `premiums need ${able.map(({ title }) => title).join(' or ')}: name its template, and a connection with the field ${able.map(({ name }) => `"${name}"`).join(' or ')}`
}

/** Null if premiums can be collected. */
export const whyNoPremiums = (connection: Connection | undefined, template: Template): string | null =>
  connection && connectionProvider(connection)?.premiums && !isBank(template) && paysPhones(template)
    ? null
    : describeNeed()

/** @throws NexusError `bad-config` */
export function openPremiums(
  connection: Connection | undefined,
  template: Template,
  { transport, clock }: { transport: Transport; clock: () => number },
): Deposits {
  const provider = connection && connectionProvider(connection)
  if (!connection || !provider?.premiums || whyNoPremiums(connection, template))
    throw inputError('bad-config', describeNeed())
  return provider.premiums(openAccount(connection, transport, clock), template.currency)
}

/** Says what a connection lacks for a member of the payment committee; null if nothing. It asks nobody. */
export function whyNoMember(connection: Connection): string | null {
  const provider = connectionProvider(connection)
  return provider?.whyNoMember?.(connection[provider.name]) ?? null
}

/** Says why a new member's access may not be to the provider's account; null if it is. @throws NexusError without a clear answer */
export async function checkMemberAccess(connection: Connection): Promise<string | null> {
  const provider = connectionProvider(connection)
  const lack = whyNoMember(connection)
  if (lack || !provider?.whyNoMember) return lack
  const transport = httpTransport(connection.tls)
  try {
    const counterpart = provider.payouts(openAccount(connection, transport), {
      notes: memoryNotes(),
      history: NO_HISTORY,
    })
    return (await counterpart.findAccountDoubt?.()) ?? null
  } finally {
    transport.close()
  }
}

/** @returns null if the provider's API has no statements @throws NexusError, a retryable one without a clear answer; Refusal */
export async function fetchStatement(connection: Connection, query: StatementQuery): Promise<Statement | null> {
  const provider = connectionProvider(connection)
  if (!provider?.fetchStatement) return null
  const transport = httpTransport(connection.tls)
  try {
    return await provider.fetchStatement(openAccount(connection, transport), query)
  } finally {
    transport.close()
  }
}

/** Reads a statement that an officer has downloaded. @returns null if the provider has no reader @throws Refusal */
export const readStatement = (template: Template, bytes: Uint8Array, query: StatementQuery): Statement | null =>
  templateProvider(template)?.readStatement?.(bytes, query) ?? null
