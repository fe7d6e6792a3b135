/** The rules of complaints, which tests compare with their contracts. */

import { type Court, MAX_DEALT } from '@nexus/governance/grievance/draw'
import { packRuling, unpackRuling } from '@nexus/governance/grievance/ruling'
import { type Settlement, settlementData } from '@nexus/governance/grievance/settlement'
import {
  type Address,
  concat,
  encodeAbiParameters,
  type Hex,
  hashTypedData,
  hexToBigInt,
  keccak256,
  numberToHex,
} from 'viem'

/** As long as EIP-2935 serves a hash. */
export const WINDOW = 8191n

/** The block that a draw fixed to `first` takes in block `present`: the only one of its row whose hash can be read then. */
export const drawBlockAt = (first: bigint, present: bigint): bigint =>
  present <= first ? first : first + ((present - first - 1n) / WINDOW) * WINDOW

export const seedOf = ({ chainId, panels }: Court, caseId: bigint, instance: number, blockHash: Hex): Hex =>
  keccak256(
    encodeAbiParameters(
      [
        { type: 'string' },
        { type: 'uint256' },
        { type: 'address' },
        { type: 'uint256' },
        { type: 'uint8' },
        { type: 'bytes32' },
      ],
      ['Nexus Grievance draw', BigInt(chainId), panels, caseId, instance, blockHash],
    ),
  )

/**
 * The panel: the list in the order of a Fisher–Yates shuffle from the front, place j taking what lies at j + keccak256(seed, j) mod
 * (length − j); of those, the first who are free. Null when not enough are among the first MOST_DEALT.
 */
export function drawPanel(
  seed: Hex,
  list: readonly Address[],
  isFree: (arbiter: Address) => boolean,
  size: number,
): Address[] | null {
  const cards = [...list]
  const panel: Address[] = []
  for (let j = 0; j < Math.min(cards.length, MAX_DEALT) && panel.length < size; j++) {
    const random = hexToBigInt(keccak256(concat([seed, numberToHex(j, { size: 32 })])))
    const place = j + Number(random % BigInt(cards.length - j))
    const [here, there] = [cards[j], cards[place]]
    if (here === undefined || there === undefined) throw new Error(`no card at ${j} or ${place}`)
    cards[place] = here
    cards[j] = there
    if (isFree(there)) panel.push(there)
  }
  return panel.length === size ? panel : null
}

/** The result of a panel's rulings: each question as more than half of those who revealed have it; a tie is not more than half. */
export function majorityOf(rulings: readonly number[]): number {
  const isMost = (has: (word: number) => boolean) => 2 * rulings.filter(has).length > rulings.length
  if (!isMost(word => unpackRuling(word).upheld)) return 0
  const quarters = [4, 3, 2, 1].find(most => isMost(word => unpackRuling(word).quarters >= most)) ?? 0
  const named = new Set(rulings.flatMap(word => unpackRuling(word).remedies))
  const remedies = [...named].filter(name => isMost(word => unpackRuling(word).remedies.includes(name)))
  return packRuling({ upheld: true, quarters, remedies })
}

export const settlementDigest = (chainId: number, rail: Address, message: Settlement): Hex =>
  hashTypedData(settlementData(chainId, rail, message))
