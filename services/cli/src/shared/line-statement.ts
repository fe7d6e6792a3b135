/** A policy's statement, as `nexus fiat receipt` and `nexus reconstruct` read and print it. */
import type { Readable } from '@nexus/actions/reading'
import type { RunLine } from '@nexus/cover/runs/one-line'
import type { RunsView } from '@nexus/cover/runs/view'
import { openPack } from '@nexus/evidence/aep/open-pack'
import { NexusError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { createVoice } from '@nexus/payments/formats/sms/phrases'
import { type LineStatement, readLineStatement } from '@nexus/payments/payouts/line-statement'
import { findUnit } from '@nexus/payments/policies/sms/cover'
import { lineWords, statementRows } from '@nexus/payments/policies/statement/words'
import { firstOf, packSource } from '@nexus/payout/reconstruct/store'
import type { Hex } from 'viem'
import { readStoredFile } from './stored-lists.ts'

const ENGLISH = createVoice('en')

/** A statement that cannot be read is unknown, and hides no other result. @param stores URLs or folders */
export async function findStatement(
  network: Readable,
  stores: readonly string[],
  view: RunsView,
  line: RunLine,
): Promise<LineStatement> {
  const packs = firstOf(stores.map(packSource))
  async function findPack(aepId: Hex) {
    const zip = await packs.zip(aepId)
    return zip && openPack('the store', zip, aepId)
  }
  try {
    return await readLineStatement(
      { network, stores, download: readStoredFile, findPack, unitOf: findUnit },
      view,
      line,
    )
  } catch (error) {
    if (error instanceof NexusError) return { kind: 'unknown', reason: error.message }
    throw error
  }
}

export function statementJson(found: LineStatement) {
  if (!('statement' in found)) return found
  const { kind, statement } = found
  return {
    kind,
    ...statement,
    lines: statement.lines.map(line => ({
      kind: line.kind,
      ...lineWords(ENGLISH, statement, line),
      amount: line.amount,
    })),
    owed: statement.owed.map(one => ({ kind: one.kind, amount: one.amount })),
  }
}

/** Returns lines of text that begin with an empty one, or none for a payment of no policy. */
export function statementText(found: LineStatement): string[] {
  if (found.kind === 'none') return []
  if (found.kind === 'unknown') return ['', `What she was promised is unknown: ${found.reason}.`]
  const { rate, statement } = found
  return [
    '',
    `her policy now, at the rate that its seller signed: 1 ${rate.symbol} = ${rate.rate} ${rate.currency}`,
    ...statementRows(ENGLISH, statement).flatMap(({ name, amount, notes }) => [
      `  ${printable(name)}${amount && `: ${amount}`}`,
      ...notes.map(note => `    ${printable(note)}`),
    ]),
    '  Compare the sum insured with her schedule. If it differs, this is not the rate of her sale.',
  ]
}
