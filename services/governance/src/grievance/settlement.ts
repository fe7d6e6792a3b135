import { type Address, encodePacked, type Hex, keccak256, stringToBytes } from 'viem'

export interface Settlement {
  caseId: bigint
  /** Base units that the respondent pays. */
  assets: bigint
  apology: boolean
  textHash: Hex
  /** Unix seconds, exclusive. */
  expiresAt: number
}

/** The data that both sides sign (EIP-712). */
export const settlementData = (chainId: number, rail: Address, message: Settlement) =>
  ({
    domain: { name: 'Nexus Grievance', version: '1', chainId, verifyingContract: rail },
    types: {
      Settlement: [
        { name: 'caseId', type: 'uint256' },
        { name: 'assets', type: 'uint256' },
        { name: 'apology', type: 'bool' },
        { name: 'textHash', type: 'bytes32' },
        { name: 'expiresAt', type: 'uint40' },
      ],
    },
    primaryType: 'Settlement',
    message,
  }) as const

/** A salted hash of a text or a file: what is on chain of a claim, an answer or an exhibit. Without the salt a short text could be guessed. */
export const saltedHash = (content: string | Uint8Array, salt: Hex): Hex => {
  const bytes = typeof content === 'string' ? stringToBytes(content) : content
  return keccak256(encodePacked(['bytes32', 'bytes32'], [salt, keccak256(bytes)]))
}
