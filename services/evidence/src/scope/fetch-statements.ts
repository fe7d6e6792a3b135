import type { Hex } from '@nexus/kit/canonical'
import { concatBytes } from 'viem'
import { MAX_STATEMENT_BYTES, readStatement, type Statement, statementPath } from './statement.ts'

const TIMEOUT_MS = 10_000
/** A running relayer renews its statement every day. */
const MAX_AGE_SECONDS = 3 * 86_400

/** The store cannot say now whether it has the file. */
const isFailure = (status: number) => status >= 500 || status === 408 || status === 429

/** Undefined for anything but a whole answer of a statement's size. */
async function download(url: string, onFailure: () => void): Promise<Uint8Array | undefined> {
  try {
    const response = await fetch(url, { signal: AbortSignal.timeout(TIMEOUT_MS) })
    if (isFailure(response.status)) onFailure()
    if (response.status !== 200 || !response.body) return void (await response.body?.cancel())
    const parts: Uint8Array[] = []
    let length = 0
    // Safari cannot iterate over a stream.
    const reader = response.body.getReader()
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      length += part.value.length
      if (length > MAX_STATEMENT_BYTES) return void (await reader.cancel())
      parts.push(part.value)
    }
    return concatBytes(parts)
  } catch {
    onFailure()
    return undefined
  }
}

/**
 * The newest statement of each operator that any of the stores has. Operators without a valid and recent one are left out.
 * @param onFailure hears of each store that gave no answer
 */
export async function fetchStatements(
  stores: readonly string[],
  operators: readonly Hex[],
  chain: Pick<Statement, 'chainId' | 'registry'>,
  onFailure?: (store: string) => void,
): Promise<Statement[]> {
  const nowSeconds = Date.now() / 1_000
  async function newestOf(operator: Hex): Promise<Statement[]> {
    const copies = await Promise.all(
      stores.map(async store => {
        const bytes = await download(`${store.replace(/\/+$/, '')}/${statementPath(operator)}`, () =>
          onFailure?.(store),
        )
        return (bytes && (await readStatement(bytes, chain))) ?? []
      }),
    )
    return copies
      .flat()
      .filter(one => one.operator === operator && nowSeconds - one.statedAt <= MAX_AGE_SECONDS)
      .sort((a, b) => b.statedAt - a.statedAt)
      .slice(0, 1)
  }
  return (await Promise.all(operators.map(newestOf))).flat()
}
