/** The one export for whoever signs elsewhere: calls to send, and typed data to sign in their place. */
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Address, getTypesForEIP712Domain, hashTypedData } from 'viem'
import { encodeCall } from '../call.ts'
import type { GovernedNetwork } from '../contracts.ts'
import { safeBatch } from '../safe-batch.ts'
import { readSafe, safeMessage, type TypedData } from './signature.ts'

export interface Unsigned {
  /** The account that would send the calls. */
  from: Address
  calls: readonly PlannedCall[]
  /** Absent where the contract takes no signature. */
  typedData?: TypedData | undefined
  /** The account that signs it, if that is not `from`. */
  signer?: Address | undefined
  /** What it does, for people. The first line is its name. */
  text: string
}

/** As `eth_signTypedData_v4` takes it. */
function walletForm({ domain, types, primaryType, message }: TypedData) {
  const all = { domain, types: { EIP712Domain: getTypesForEIP712Domain({ domain }), ...types }, primaryType, message }
  return JSON.parse(JSON.stringify(all, (_, value) => (typeof value === 'bigint' ? `${value}` : value)))
}

async function toSign(network: GovernedNetwork, signer: Address, typedData: TypedData) {
  const digest = hashTypedData(typedData)
  const isSafe = (await readSafe(network, signer)) !== null
  return {
    digest,
    typedData: walletForm(typedData),
    ...(isSafe && { safeMessage: walletForm(safeMessage(network, signer, digest)) }),
  }
}

/** A batch for Safe's Transaction Builder, with more fields for other wallets. */
export async function unsignedDocument(network: GovernedNetwork, unsigned: Unsigned, createdAtMs: number) {
  const { from, calls, typedData, signer = from, text } = unsigned
  const more = {
    from,
    calls: calls.map(encodeCall).map(call => ({ ...call, value: `${call.value}` })),
    ...(typedData && (await toSign(network, signer, typedData))),
  }
  const about = {
    chainId: network.manifest.chainId,
    safe: from,
    name: text.split('\n')[0] ?? '',
    description: text,
    createdAtMs,
  }
  return safeBatch(about, calls, more)
}
