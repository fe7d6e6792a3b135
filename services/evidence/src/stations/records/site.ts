import type { Hex } from '@nexus/kit/canonical'
import { encodeAbiParameters, keccak256 } from 'viem'

export interface Place {
  /** In 1e-7 degrees. */
  latitude: number
  longitude: number
}

/** As the contract computes it: an id stands for one owner and one place. */
export const siteIdOf = (owner: Hex, { latitude, longitude }: Place, details: Hex): Hex =>
  keccak256(
    encodeAbiParameters(
      [{ type: 'address' }, { type: 'int32' }, { type: 'int32' }, { type: 'bytes32' }],
      [owner, latitude, longitude, details],
    ),
  )
