/** How a feed names its code in the component registry. */
import type { Hex } from '@nexus/kit/canonical'
import type { FeedSpec } from '@nexus/kit/feed'
import { parseAbi } from 'viem'

/** The registry's functions that sellers and operators ask. Every page of a cover loads them, and needs none of its large ABI. */
export const standingAbi = parseAbi([
  'function holderOf(uint8 kind, bytes32 contentHash) view returns (bytes32)',
  'function standingOf(bytes32) view returns (uint8, uint8, uint40)',
  'function componentOf(bytes32) view returns (address publisher, uint8 kind, uint8, uint8, uint8 eql)',
  'function isStopped(bytes32 feedId) view returns (bool)',
])

export interface FeedCode {
  role: 'model' | 'reader'
  /** The kind of component that holds such code, as in ComponentKind: a model, or a data source. */
  kind: 2 | 4
  codeHash: Hex
}

/** Lists the code that a feed runs. The hash of a reader also covers the readers that it calls. */
export const listFeedCode = ({ modelCodeHash, source }: FeedSpec): FeedCode[] => [
  { role: 'model', kind: 2, codeHash: modelCodeHash },
  { role: 'reader', kind: 4, codeHash: source.codeHash },
]

/** Says whether a component's status is a recall, which stops sales. A certificate that has only ended is none. */
export const isRecalled = (status: string | undefined): boolean => status === 'suspended' || status === 'delisted'
