/** Where CREATE2 places a TellerResults. The address follows from its code and settings, so it proves both. */
import { type Address, concat, encodeDeployData, getContractAddress, type Hex, zeroHash } from 'viem'
import { tellerResultsAbi } from '../generated/abi/TellerResults.ts'
import artifact from '../generated/artifacts/TellerResults.json' with { type: 'json' }
import { SINGLETON_FACTORY } from './singleton-factory.ts'

/** Who posts the match of a COCM round, who can void it, and how long each has. */
export interface Posting {
  teller: Address
  guard: Address
  /** From the round's `reviewUntil` to the deadline for posts. */
  postSeconds: number
  /** From a post until it is final. */
  windowSeconds: number
}

/** The contract's address, and the transaction that deploys it. Anyone can send that, and gets no right by it. */
export function placeTellerResults({ teller, guard, postSeconds, windowSeconds }: Posting) {
  const initCode = encodeDeployData({
    abi: tellerResultsAbi,
    bytecode: artifact.bytecode as Hex, // JSON has no narrower type than text
    args: [teller, guard, postSeconds, windowSeconds],
  })
  return {
    address: getContractAddress({ opcode: 'CREATE2', from: SINGLETON_FACTORY, salt: zeroHash, bytecode: initCode }),
    transaction: { to: SINGLETON_FACTORY, data: concat([zeroHash, initCode]) },
  }
}
