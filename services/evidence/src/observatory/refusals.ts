import type { Hex } from '@nexus/kit/canonical'
import { jsonOf } from '@nexus/runtime/http/transport'
import type { WorkDeps } from './outcome.ts'
import type { Delivery } from './state.ts'

const TIMEOUT_MS = 10_000

/** How many operators can refuse a pack before no quorum is left. Undefined while the committee is unknown. */
function spareOperators({ registry }: WorkDeps): number | undefined {
  const configuration = registry.configuration?.()
  return configuration && configuration.operators.length - configuration.quorum
}

/** The distinct reasons, if so many relayers turned a pack away that no quorum can sign it. */
export function blockingRefusals(deps: WorkDeps, deliveries: readonly Delivery[]): string[] | undefined {
  const refused = deliveries.filter(({ state }) => state === 'refused')
  const { relayers } = deps.config
  // The list can have relayers of a former or a future committee.
  const quorum = deps.registry.configuration?.()?.quorum
  if (quorum === undefined || refused.length === 0 || relayers.length - refused.length >= quorum) return undefined
  if (refused.length <= (spareOperators(deps) ?? 0)) return undefined
  return [...new Set(refused.map(({ detail }) => `operators refuse the pack: ${detail}`))]
}

async function signedAnother({ transport }: WorkDeps, relayer: string, aepId: Hex): Promise<boolean> {
  const url = `${relayer}/packs/${aepId}/outcome`
  const request = { method: 'GET', url, timeoutMs: TIMEOUT_MS, mostBytes: 256_000 } as const
  const answer = await transport.request(request).catch(() => undefined)
  const { differences } = ((answer && jsonOf(answer)) ?? {}) as { differences?: { check?: unknown }[] }
  return Array.isArray(differences) && differences.some(one => one?.check === 'root for this sequence')
}

/**
 * Whether too many operators have signed another pack for this pack's sequence. Two observatories that seal at the same moment can
 * split the committee, and then neither pack gets a quorum.
 */
export async function isSequenceLost(deps: WorkDeps, aepId: Hex): Promise<boolean> {
  const spare = spareOperators(deps)
  if (spare === undefined) return false
  const answers = await Promise.all(deps.config.relayers.map(relayer => signedAnother(deps, relayer, aepId)))
  return answers.filter(Boolean).length > spare
}
