/** The settings of a gate that asks Human Passport for each donor's score. */
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { inputError } from '@nexus/kit/errors'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Address, ContractFunctionZeroDataError, parseAbi, toFunctionSelector, zeroAddress, zeroHash } from 'viem'
import { unregisteredSchemaId } from './eas.ts'

/** The score that Human Passport recommends, in its own points. */
export const DEFAULT_PASSPORT_SCORE = 20n
const MAX_SCORE = 100n
/** The decoder gives scores with four decimals. */
const UNITS_PER_POINT = 10_000n

const decoderAbi = parseAbi(['function getScore(address user) view returns (uint256)'])

/** Passport's decoder says of an account without a score that its attestation is not found. */
const isDecoder = ({ client }: Readable, address: Address): Promise<boolean> =>
  client.readContract({ address, abi: decoderAbi, functionName: 'getScore', args: [address] }).then(
    () => true,
    error => {
      const data = revertDataOf(error)
      const hasNoCode = error instanceof Error && error.cause instanceof ContractFunctionZeroDataError
      if (data === undefined && !hasNoCode) throw error
      return data === toFunctionSelector('AttestationNotFound()')
    },
  )

/**
 * Plans a Passport gate. It reads a PassportAttestations, which is deployed first and is also its attester.
 * @param score the lowest score that a donor needs, in Passport's points
 * @throws NexusError `bad-threshold`, `bad-decoder`
 */
export async function planPassportGate(network: Readable, decoder: Address, score = DEFAULT_PASSPORT_SCORE) {
  if (score < 1n || score > MAX_SCORE)
    throw inputError(
      'bad-threshold',
      `invalid score ${score} for Human Passport: expected its points, from 1 to ${MAX_SCORE}, such as ${DEFAULT_PASSPORT_SCORE}`,
      { text: `${score}` },
    )
  if (!(await withChainErrors(() => isDecoder(network, decoder))))
    throw inputError(
      'bad-decoder',
      `${decoder} does not answer as Human Passport's decoder: give the address of GitcoinPassportDecoder on this chain`,
      { decoder },
    )
  const threshold = score * UNITS_PER_POINT
  return {
    score,
    threshold,
    schema: unregisteredSchemaId,
    argsFor: (adapter: Address) => [adapter, unregisteredSchemaId, adapter, threshold, zeroAddress, zeroHash, 0],
  }
}
