import { grievanceContracts } from '@nexus/governance/grievance/contracts'
import { type CommittedRuling, commitmentOf } from '@nexus/governance/grievance/draw'
import type { Address, Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { storage } from '../ui/storage.ts'

/** The ruling that an arbiter committed to, as `nexus complaint commit` writes it: `nexus complaint reveal` reads it too. */
export interface RulingFile extends Omit<CommittedRuling, 'caseId'> {
  caseId: string
  /** Earlier pages kept only their hash. */
  reasons?: string | undefined
}

const keyOf = ({ manifest }: Suite, caseId: string) => `nexus.ruling.${manifest.genesis.slice(2, 10)}.${caseId}`

/** All that were made in this browser, also those that a wallet may not have sent: a commitment without its ruling costs a penalty. */
export const keptRulings = (suite: Suite, caseId: string): readonly RulingFile[] =>
  JSON.parse(storage.get(keyOf(suite, caseId)) ?? '[]') // only this module writes it

export const keepRuling = (suite: Suite, ruling: RulingFile): void =>
  storage.set(keyOf(suite, ruling.caseId), JSON.stringify([...keptRulings(suite, ruling.caseId), ruling]))

export const commitmentTo = (suite: Suite, ruling: RulingFile): Hex =>
  commitmentOf(
    { chainId: suite.chain.chainId, panels: grievanceContracts(suite).panels.address },
    { ...ruling, caseId: BigInt(ruling.caseId) },
  )

/** The one that an arbiter committed to on the chain; undefined where this browser does not have it. */
export async function committedRuling(
  suite: Suite,
  { caseId, instance, arbiter }: { caseId: bigint; instance: number; arbiter: Address },
): Promise<RulingFile | undefined> {
  const { panels } = grievanceContracts(suite)
  const committed = await suite.client.readContract({
    ...{ ...panels, functionName: 'commitmentOf', args: [caseId, instance, arbiter] },
  } as const)
  return keptRulings(suite, `${caseId}`).find(one => commitmentTo(suite, one) === committed)
}
