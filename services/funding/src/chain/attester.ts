import { isOtherContract } from '@nexus/actions/other-contract'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { inputError } from '@nexus/kit/errors'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Abi, type Address, type Hex, isAddressEqual } from 'viem'
import { attestationsAbi, type Gate, readGate } from './gate.ts'
import { roundsOn } from './network.ts'
import { readTerms } from './terms.ts'

/** Reads a gate, or the gate of a round. @throws NexusError `no-such-gate` */
export const findGate = (network: Readable, address: Address): Promise<Gate> =>
  withChainErrors(async () => {
    const orNothing = (error: unknown) => {
      if (!isOtherContract(error)) throw error
    }
    const gate = await readGate(network, address).catch(orNothing)
    if (gate) return gate
    const terms = network.manifest.funding && (await readTerms(roundsOn(network), address).catch(orNothing))
    const ofRound = terms && (await readGate(network, terms.gate).catch(orNothing))
    if (ofRound) return ofRound
    const message = terms
      ? `the gate ${terms.gate} of round ${address} has no attester: for a register of residents, use \`nexus residents\``
      : `${address} is neither a round nor an identity check: \`nexus round list\` shows the rounds`
    throw inputError('no-such-gate', message, { address })
  })

/** Reads a gate for which `account` attests. @throws NexusError `no-such-gate`, `not-attester` */
export async function readOwnGate(network: Readable, address: Address, account: Address): Promise<Gate> {
  const gate = await findGate(network, address)
  if (isAddressEqual(account, gate.attester)) return gate
  throw inputError(
    'not-attester',
    `this identity check accepts only attestations by ${gate.attester}, and you sign as ${account}: use the key of the attester`,
    { attester: gate.attester, account },
  )
}

/** Calls the function as a view, with an empty list. The test service of the first release lacks both. */
export function hasBatchFunction(
  client: Readable['client'],
  { attestations }: Gate,
  functionName: 'multiAttest' | 'multiRevoke',
): Promise<boolean> {
  const abi: Abi = attestationsAbi.flatMap(item =>
    item.type === 'function' && item.name === functionName ? { ...item, stateMutability: 'view' as const } : [],
  )
  return client.readContract({ address: attestations, abi, functionName, args: [[]] }).then(
    () => true,
    error => {
      const data = revertDataOf(error)
      if (data === undefined) throw error
      return data !== '0x'
    },
  )
}

export const revokeCall = ({ attestations, schema }: Gate, uid: Hex): PlannedCall => ({
  label: 'revoke',
  address: attestations,
  abi: attestationsAbi,
  functionName: 'revoke',
  args: [{ schema, data: { uid, value: 0n } }],
})
