/** Stops a panel's finding before it takes operators' bonds. */
import { inputError } from '@nexus/kit/errors'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import type { Hex } from 'viem'
import type { DecodedCall } from '../decode.ts'
import { type FindingReader, readFinding } from '../grievance/finding.ts'
import { hearingsOf, listFindings } from '../grievance/hearing.ts'

export interface OverruledFindings {
  /** The packs whose findings wait. Empty if all have ended, so that nothing is left to overrule. */
  aepIds: Hex[]
  /** From then on anyone can execute the first of them. Unix seconds; null if none waits. */
  executableAt: number | null
}

export interface Overruling {
  aepId: Hex
  /** All findings that wait against the pack's committee when the call is made. */
  isAll: boolean
  reasonHash: Hex
}

/** @throws NexusError `no-finding` */
export async function prepareOverruling(chain: SmallChainReader, { aepId, isAll, reasonHash }: Overruling) {
  const hearings = await hearingsOf(chain)
  const finding = hearings && (await readFinding(chain, hearings, aepId))
  if (finding?.state !== 'waiting') {
    const why = finding ? `its finding was ${finding.state} already` : 'no finding on it is waiting'
    throw inputError('no-finding', `cannot overrule for evidence pack ${aepId}: ${why}. See \`nexus dispute show\``, {
      aepId,
    })
  }
  const contract = 'EvidenceHearings'
  const call = isAll
    ? ({ contract, function: 'overruleAll', args: [finding.configVersion, reasonHash] } as const)
    : ({ contract, function: 'overrule', args: [aepId, reasonHash] } as const)
  return { call, finding }
}

/** The findings that calls of `overrule` and `overruleAll` are about. @returns null while a panel has made none of them */
export async function readOverruledFindings(
  chain: FindingReader,
  calls: readonly DecodedCall[],
): Promise<OverruledFindings | null> {
  const findings = await listFindings(chain)
  const named = calls.map(({ args: [first] }) =>
    findings.filter(({ aepId, configVersion }) => [aepId, `${configVersion}`].includes(`${first?.value}`)),
  )
  // One call that reverts takes the others with it.
  if (named.some(ofCall => ofCall.length > 0 && ofCall.every(({ state }) => state !== 'waiting')))
    return { aepIds: [], executableAt: null }
  const waiting = named.flat().filter(({ state }) => state === 'waiting')
  if (waiting.length === 0) return null
  return {
    aepIds: [...new Set(waiting.map(({ aepId }) => aepId))],
    executableAt: Math.min(...waiting.map(({ executableAt }) => executableAt)),
  }
}
