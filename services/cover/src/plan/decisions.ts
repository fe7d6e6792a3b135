import { sha256Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { LocalAccount } from 'viem'
import { z } from 'zod'
import { statementText } from '../../../../oracles/sources/plan/statements.ts'
import type { Plan } from './schema.ts'

export const statementsSchema = z.array(z.strictObject({ text: z.string(), signatures: z.array(z.string()) }))
export type Statement = z.infer<typeof statementsSchema>[number]

/** @param file the plan's name in errors @throws NexusError `no-decision` */
export function findDecision(plan: Plan, decision: string, file = plan.name) {
  const source = plan.sources[decision]
  if (source?.kind === 'decision') return source
  throw inputError('no-decision', `${decision} is no decision in "sources" of ${file}`, { decision })
}

export interface Signing {
  decision: string
  account: Pick<LocalAccount, 'address' | 'signMessage'>
  /** The minutes or the letter. Only its hash is published. */
  document: Uint8Array
  /** The statements so far. */
  statements: readonly Statement[]
  nowSeconds: number
}

/** Adds a signature to the open statement on a document, or starts a new one. @throws NexusError `no-decision`, `not-named` */
export async function addSignature(plan: Plan, { decision, account, document, statements, nowSeconds }: Signing) {
  const { people } = findDecision(plan, decision)
  if (!people.some(person => person.account.toLowerCase() === account.address.toLowerCase()))
    throw inputError('not-named', `${account.address} is none of the people whom the plan names for ${decision}`)
  const subject = { plan: plan.name, decision, document: sha256Hex(document).slice(2) }
  const start = statementText({ ...subject, time: '' })
  // the second person signs the same text as the first
  const open = statements.findLast(
    ({ text, signatures }) => text.startsWith(start) && signatures.length < people.length,
  )
  const text = open?.text ?? statementText({ ...subject, time: formatUtcSeconds(nowSeconds) })
  const signatures = [...new Set([...(open?.signatures ?? []), await account.signMessage({ message: text })])]
  const statement = { text, signatures }
  return {
    statement,
    statements: [...statements.filter(one => one !== open), statement],
    missingSignatures: people.length - signatures.length,
  }
}
