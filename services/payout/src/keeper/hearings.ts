import { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import type { Hex } from '@nexus/kit/canonical'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import { tryMulticall } from '@nexus/runtime/rpc/multicall'
import type { Submit } from '@nexus/runtime/sender/submit'
import { encodeFunctionData } from 'viem'
import type { Packs } from './covers/packs.ts'

export interface HearingsDeps {
  chain: Chain
  submit: Submit
  packs: Pick<Packs, 'disputed'>
  /** The EvidenceHearings contract. */
  hearings: Hex
}

/** Draws the panels of hearings and has their votes counted. If nobody did, the dispute would end and uphold the evidence, whatever the panel found. */
export function createHearingsWork({ chain, submit, packs, hearings }: HearingsDeps): (head: Head) => Promise<number> {
  return async head => {
    const calls = packs
      .disputed(head.timestamp)
      .map(aepId => ({ address: hearings, abi: evidenceHearingsAbi, functionName: 'advance', args: [aepId] }) as const)
    const answers = await tryMulticall<unknown>(chain, head, calls)
    return calls.filter(
      (call, n) =>
        answers[n]?.ok &&
        submit({ key: `advance-hearing:${call.args[0]}`, to: hearings, data: encodeFunctionData(call) }),
    ).length
  }
}
