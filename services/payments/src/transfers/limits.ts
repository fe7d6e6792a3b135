import { unscaleDecimal } from '@nexus/kit/decimal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { httpTransport } from '@nexus/runtime/http/transport'
import { currencyDecimals } from '../formats/currency.ts'
import { type Finding, MAX_FINDING_ROWS } from '../formats/finding.ts'
import { eachPayment, importOf } from '../store/ledger.ts'
import { type Connection, openAccount } from './connections/connection.ts'
import type { StatedLimits } from './connections/provider.ts'
import { connectionProvider, requireFit } from './connections/provider-kind.ts'
import { keepLimitFindings } from './limit-findings.ts'

/** The name of a connection's provider, if that states limits. */
export function findLimitSetter(connection: Connection): string | undefined {
  const provider = connectionProvider(connection)
  return provider?.checkLimits && provider.title
}

/**
 * Asks the provider which amounts it takes, and keeps the findings: each stops the approval.
 * @returns null if the provider states no limits
 * @throws NexusError `wrong-connection`; a retryable one without a clear answer, and then nothing is kept
 */
export async function checkLimits(
  store: Store,
  number: number,
  connection: Connection,
  { isTrial = false } = {},
): Promise<Finding[] | null> {
  const provider = connectionProvider(connection)
  if (!provider?.checkLimits) return null
  const { layout, currency } = importOf(store, number)
  requireFit(number, layout, connection)
  const transport = httpTransport(connection.tls)
  try {
    const decimals = currencyDecimals(currency)
    const payments = eachPayment(store, number).map(({ row, destination, bank, amount }) => ({
      row,
      to: destination,
      network: bank,
      amount: unscaleDecimal(BigInt(amount), decimals),
    }))
    const findings = findingsIn(await provider.checkLimits(openAccount(connection, transport), currency, payments))
    if (!isTrial) keepLimitFindings(store, number, findings)
    return findings
  } finally {
    transport.close()
  }
}

/** Empty if the provider states none. @throws NexusError a retryable one without a clear answer */
export async function readStatedLimits(connection: Connection, currency: string): Promise<StatedLimits[]> {
  const provider = connectionProvider(connection)
  if (!provider?.readLimits) return []
  const transport = httpTransport(connection.tls)
  try {
    return await provider.readLimits(openAccount(connection, transport), currency)
  } finally {
    transport.close()
  }
}

function findingsIn(problems: readonly { row: number; text: string }[]): Finding[] {
  const byText = Map.groupBy(
    problems.toSorted((a, b) => a.row - b.row),
    ({ text }) => text,
  )
  return [...byText].map(([text, all]) => ({
    check: 'provider',
    text,
    problem: null,
    count: all.length,
    rows: all.slice(0, MAX_FINDING_ROWS).map(({ row }) => row),
  }))
}
