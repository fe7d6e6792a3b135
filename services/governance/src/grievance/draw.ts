import { type Address, encodeAbiParameters, type Hex, keccak256 } from 'viem'

/** Where a case is decided: chain and panels' contract. */
export interface Court {
  chainId: number
  panels: Address
}

/** As many of the list are looked at, at most. */
export const MAX_DEALT = 48

export interface CommittedRuling {
  caseId: bigint
  instance: number
  arbiter: Address
  /** One byte; see ruling.ts. */
  ruling: number
  reasonsHash: Hex
  salt: Hex
}

export const commitmentOf = ({ chainId, panels }: Court, r: CommittedRuling): Hex =>
  keccak256(
    encodeAbiParameters(
      [
        { type: 'string' },
        { type: 'uint256' },
        { type: 'address' },
        { type: 'uint256' },
        { type: 'uint8' },
        { type: 'address' },
        { type: 'uint8' },
        { type: 'bytes32' },
        { type: 'bytes32' },
      ],
      [
        'Nexus Grievance ruling',
        BigInt(chainId),
        panels,
        r.caseId,
        r.instance,
        r.arbiter,
        r.ruling,
        r.reasonsHash,
        r.salt,
      ],
    ),
  )
