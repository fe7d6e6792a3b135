/** Stops a panel's finding before it takes operators' bonds. */
import { inputError } from '@nexus/kit/errors'
import type { SmallChainReader } from '@nexus/runtime/chain-reader'
import type { Hex } from 'viem'
import { readFinding } from '../grievance/finding.ts'
import { hearingsOf } from '../grievance/hearing.ts'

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
