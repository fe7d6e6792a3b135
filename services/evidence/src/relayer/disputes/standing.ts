import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { anchorStateOf } from '@nexus/chain/states'
import type { Hex } from '@nexus/kit/canonical'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import type { AnchorRecord, AnchorState, Configuration } from '@nexus/runtime/evidence-registry/registry'
import { createBatchReader } from '@nexus/runtime/rpc/batch-reader'
import { readMulticall } from '@nexus/runtime/rpc/multicall'

/** Bits of `AnchorFlags`. */
const [UPHELD, EXTENDED, BRIEF] = [8, 32, 64]

/** Where an anchor stands in the registry. */
export interface Standing {
  state: AnchorState
  finalAt: number
  /** Its dispute ends before institutions can rule, unless it is extended. */
  isBrief: boolean
  /** A ruling upheld it, or it is void. */
  isDecided: boolean
}
export type WatchedAnchor = AnchorRecord & Standing

/** What never changes in a registry. */
export async function readSettings(chain: Chain, head: Head, address: Hex) {
  const reader = createBatchReader(chain, head)
  const [challengeSeconds, holdSeconds] = await Promise.all([
    reader.read<number>({ address, abi: evidenceRegistryAbi, functionName: 'challengeSeconds' }),
    reader.ask({ address, abi: evidenceRegistryAbi, functionName: 'holdSeconds' }),
  ])
  return { challengeSeconds, hasHolds: holdSeconds.ok }
}

/**
 * Until when a panel's finding holds a committee, in unix seconds; undefined if none does, or an operator's hold runs beside it.
 * The hearings hold under their own address.
 */
export async function readFindingHold(chain: Chain, head: Head, address: Hex, { version, operators }: Configuration) {
  const call = { address, abi: evidenceRegistryAbi, functionName: 'committeeHolds', args: [version] }
  const [holds = []] = await readMulticall<{ operator: Hex; heldUntil: number }[]>(chain, head, [call])
  const running = holds.filter(({ heldUntil }) => head.timestamp < heldUntil)
  const isOfOperator = running.some(({ operator }) => operators.some(one => one === operator.toLowerCase()))
  return isOfOperator ? undefined : running.at(-1)?.heldUntil
}

/** Leaves out anchors whose block the endpoint has not reached. */
export async function readStandings(
  chain: Chain,
  head: Head,
  registry: Hex,
  anchors: readonly AnchorRecord[],
): Promise<WatchedAnchor[]> {
  const calls = anchors.map(({ aepId }) => ({
    address: registry,
    abi: evidenceRegistryAbi,
    functionName: 'anchorOf',
    args: [aepId],
  }))
  const answers = await readMulticall<[{ finalAt: number; flags: number }, number]>(chain, head, calls)
  return anchors.flatMap((anchor, n) => {
    const answer = answers[n]
    if (!answer) return []
    const [{ finalAt, flags }, state] = [answer[0], anchorStateOf(answer[1])]
    return {
      ...anchor,
      state,
      finalAt,
      isBrief: state === 'disputed' && (flags & (BRIEF | EXTENDED)) === BRIEF,
      isDecided: state === 'void' || (flags & UPHELD) !== 0,
    }
  })
}
