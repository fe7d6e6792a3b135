/** Stands in for the coders of ox that terms use: see `oneCopyOfCoders` in vite.config.ts. `decode` checksums addresses. */
import { concatHex, type Hex, keccak256 as hash } from 'viem'

export {
  decodeAbiParameters as decode,
  encodeAbiParameters as encode,
  getAddress as checksum,
  hashStruct,
  isAddress as validate,
  numberToHex as fromNumber,
} from 'viem'

export const concat = (...parts: Hex[]): Hex => concatHex(parts)

/** The result is always hex, which is all that these modules ask of ox. */
export const keccak256 = (value: Hex | Uint8Array): Hex => hash(value)
