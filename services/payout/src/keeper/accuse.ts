import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import type { Hex } from '@nexus/kit/canonical'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import { tryMulticall } from '@nexus/runtime/rpc/multicall'
import type { Submit } from '@nexus/runtime/sender/submit'
import { encodeFunctionData } from 'viem'

export interface AccuseDeps {
  chain: Chain
  submit: Submit
  /** An EvidenceBonds contract, or the first one, OperatorBonds: both take these accusations. */
  bonds: Hex
}

export interface Accusation {
  /** The subject of the accusation, such as a pack. */
  subject: string
  functionName: 'accuseMisstatement' | 'accuseEquivocation'
  args: readonly object[]
}

/**
 * Accuses operators if the contract agrees. `refused`: there is no such offence, or the committee has no bonds, or others were
 * quicker. `later`: nobody knows yet, or the same call is under way.
 */
export async function accuse(
  { chain, submit, bonds }: AccuseDeps,
  head: Head,
  { subject, functionName, args }: Accusation,
): Promise<'accused' | 'refused' | 'later'> {
  const call = { abi: evidenceBondsAbi, functionName, args }
  const [answer] = await tryMulticall(chain, head, [{ address: bonds, ...call }])
  if (!answer?.ok) return answer?.refusal?.startsWith('Bonds_') ? 'refused' : 'later'
  const data = encodeFunctionData(call as never)
  return submit({ key: `accuse:${subject}`, to: bonds, data }) ? 'accused' : 'later'
}
