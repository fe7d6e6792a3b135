import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { inputError, NexusError } from '@nexus/kit/errors'
import { explainFailure, revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Address, parseAbi, zeroHash } from 'viem'

const abi = parseAbi(['function isRevoked(bytes32 attestation) view returns (bool)'])

/** The factory takes any contract as a gate. One that lacks a gate's function reverts without data, or returns nothing. */
async function isOtherContract({ client }: Readable, address: Address): Promise<boolean> {
  // An earlier call of the same decision may create the gate.
  if (!(await withChainErrors(() => client.getCode({ address })))) return false
  try {
    await client.readContract({ address, abi, functionName: 'isRevoked', args: [zeroHash] })
    return false
  } catch (error) {
    const data = revertDataOf(error)
    if (data !== undefined) return data === '0x'
    const failure = explainFailure(error)
    if (failure instanceof NexusError && failure.code === 'no-contract') return true
    throw failure
  }
}

/** @throws NexusError `bad-terms` */
export async function requireGateKind(network: Readable, gate: Address): Promise<void> {
  if (await isOtherContract(network, gate))
    throw inputError(
      'bad-terms',
      `the gate ${gate} is another kind of contract, so nobody could donate: give the address that \`nexus round gate\` printed`,
      { gate },
    )
}
