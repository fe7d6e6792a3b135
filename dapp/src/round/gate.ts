import { attestationGateAbi } from '@nexus/chain/abi/AttestationGate'
import { SINGLETON_FACTORY } from '@nexus/chain/singleton-factory'
import { say } from '@nexus/funding/actions/messages'
import { readAttestationService, registerSchemaCall } from '@nexus/funding/chain/eas'
import { isRegister } from '@nexus/funding/residents/register'
import { type Address, concat, encodeDeployData, getContractAddress, type Hex, zeroAddress, zeroHash } from 'viem'
import type { Suite } from '../chain/open.ts'
import type { WordedCall } from '../wallet/worded-call.ts'

/** Who is confirmed counts: there are no better and worse attestations here. */
const THRESHOLD = 1n

/** Loaded when it is needed. */
async function readBytecode(): Promise<Hex> {
  const [read] = Object.values(
    import.meta.glob<Hex>('../../../services/chain/generated/artifacts/AttestationGate.json', { import: 'bytecode' }),
  )
  if (!read) throw new Error('the page was built without the code of the gate')
  return read()
}

/** The contract that decides who counts as a person: the same for all rounds of an office, made once. */
async function gateOf(
  attestations: Address,
  schema: Hex,
  attester: Address,
): Promise<{ address: Address; call: WordedCall }> {
  const initCode = encodeDeployData({
    abi: attestationGateAbi,
    bytecode: await readBytecode(),
    args: [attestations, schema, attester, THRESHOLD, zeroAddress, zeroHash, 0],
  })
  const address = getContractAddress({ opcode: 'CREATE2', from: SINGLETON_FACTORY, salt: zeroHash, bytecode: initCode })
  const data = concat([zeroHash, initCode])
  const sentence = say('gateCall', { account: { account: attester } })
  return { address, call: { address: SINGLETON_FACTORY, abi: [], functionName: '', args: [], data, sentence } }
}

/** The gate of an office or a register of residents, and the calls that create it if it is not there yet. Null if residents cannot be confirmed on this chain. */
export async function planGate(
  { client, manifest }: Suite,
  office: Address,
): Promise<{ address: Address; calls: WordedCall[] } | null> {
  const attestations = manifest.funding?.attestations
  if (!attestations) return null
  if (await isRegister({ client }, office)) return { address: office, calls: [] }
  const service = await readAttestationService(client, attestations)
  if (service.kind === 'no-contract') return null
  const register =
    service.kind === 'eas' && !service.isRegistered
      ? [{ ...registerSchemaCall(service.registry), sentence: say('schemaCall') }]
      : []
  const { address, call } = await gateOf(attestations, service.schema, office)
  const isThere = await client.getCode({ address })
  return { address, calls: [...register, ...(isThere ? [] : [call])] }
}
