import type { Hex } from '@nexus/kit/canonical'
import { jsonOf } from '@nexus/runtime/http/transport'
import { FIRST_SLOT, slotOf } from '../relayer/sequences.ts'
import type { WorkDeps } from './outcome.ts'

const TIMEOUT_MS = 10_000

/** `restored`: the operator does not sign the pack, because its database was restored and too few of its peers have signed. */
async function stateOf({ transport }: WorkDeps, relayer: string, aepId: Hex): Promise<'restored' | 'down' | 'up'> {
  const url = `${relayer}/packs/${aepId}/outcome`
  try {
    const answer = await transport.request({ method: 'GET', url, timeoutMs: TIMEOUT_MS, mostBytes: 256_000 })
    const { differences } = (jsonOf(answer) ?? {}) as { differences?: { check?: unknown }[] }
    return Array.isArray(differences) && differences.some(one => one?.check === 'signed before') ? 'restored' : 'up'
  } catch {
    return 'down'
  }
}

/**
 * The sequence with which a feed can go on, if no quorum can sign the pack's own without restored operators that refuse it: the number of the
 * current ten minutes, which none of them can have signed before. Undefined if the others can sign, or if this number was tried already.
 */
export async function sequenceAfterRestoration(
  deps: WorkDeps,
  { aepId, sequence }: { aepId: Hex; sequence: number },
): Promise<number | undefined> {
  const { registry, config } = deps
  const configuration = registry.configuration?.()
  const slot = slotOf(registry.head()?.timestamp ?? 0)
  if (!configuration || slot < FIRST_SLOT || sequence >= slot) return undefined
  const states = await Promise.all(config.relayers.map(relayer => stateOf(deps, relayer, aepId)))
  const others = configuration.operators.length - states.filter(state => state !== 'up').length
  return states.includes('restored') && others < configuration.quorum ? slot : undefined
}
