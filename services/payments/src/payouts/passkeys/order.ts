/** Accounts that sign with a passkey, as contracts/passkeys defines them. The web pages use this module too. */
import { passkeyAccountsAbi } from '@nexus/chain/abi/PasskeyAccounts'
import { inputError } from '@nexus/kit/errors'
import {
  type Address,
  concat,
  decodeFunctionData,
  encodeFunctionData,
  getContractAddress,
  type Hex,
  hashTypedData,
  keccak256,
  type PublicClient,
  parseAbi,
  slice,
  zeroAddress,
} from 'viem'

export interface Order {
  account: Address
  calls: readonly { to: Address; value: bigint; data: Hex }[]
  nonce: bigint
  /** Unix seconds, inclusive. */
  deadline: bigint
}

export interface SignedOrder {
  order: Order
  /** The public key of the passkey: x ‖ y. */
  key: Hex
  signature: Hex
}

/** The parts of Safe 1.5.0 that decide the address of an account. */
const safe = {
  proxyFactory: '0x14F2982D601c9458F93bd70B218933A6f8165e7b',
  fallbackHandler: '0x3EfCBb83A4A7AfcB4F68D501E2c2203a38be77f4',
  proxyCodeHash: '0xc00f8ed2d8e1bacf9a81836a956d9be01fbb50416bce76c09d18859e6bb6d223',
  abi: parseAbi(['function setup(address[], uint256, address, bytes, address, address, uint256, address)']),
} as const

/** The account of a first passkey. It is computed here, so that no endpoint can name another one. */
export function addressOf(contract: Address, key: Hex): Address {
  const args = [[contract], 1n, zeroAddress, '0x', safe.fallbackHandler, zeroAddress, 0n, zeroAddress] as const
  const salt = keccak256(concat([keccak256(encodeFunctionData({ abi: safe.abi, args })), keccak256(key)]))
  return getContractAddress({ opcode: 'CREATE2', from: safe.proxyFactory, salt, bytecodeHash: safe.proxyCodeHash })
}

/** The challenge that a passkey signs. */
export const digestOf = (chainId: number, contract: Address, order: Order): Hex =>
  hashTypedData({
    domain: { name: 'Nexus Passkey Accounts', version: '1', chainId, verifyingContract: contract },
    types: {
      Order: [
        { name: 'account', type: 'address' },
        { name: 'calls', type: 'Call[]' },
        { name: 'nonce', type: 'uint256' },
        { name: 'deadline', type: 'uint256' },
      ],
      Call: [
        { name: 'to', type: 'address' },
        { name: 'value', type: 'uint256' },
        { name: 'data', type: 'bytes' },
      ],
    },
    primaryType: 'Order',
    message: order,
  })

/** A signed order travels as the data of the call that executes it. */
export const encodeOrder = ({ order, key, signature }: SignedOrder): Hex =>
  encodeFunctionData({
    abi: passkeyAccountsAbi,
    functionName: 'execute',
    args: [order, { x: slice(key, 0, 32), y: slice(key, 32) }, signature],
  })

/** Only the chain checks the signature. @throws NexusError `bad-order` */
export function decodeOrder(data: string): SignedOrder {
  const call = accountsCallOf(data)
  if (call?.functionName !== 'execute')
    throw inputError('bad-order', 'invalid order: expected the data of a call of PasskeyAccounts.execute, in hex')
  const [order, { x, y }, signature] = call.args
  return { order, key: concat([x, y]), signature }
}

/** @returns null if the data are no call of PasskeyAccounts */
export function accountsCallOf(data: string) {
  try {
    return decodeFunctionData({ abi: passkeyAccountsAbi, data: data as Hex }) // it throws for anything else
  } catch {
    return null
  }
}

/** Deadlines count from this time. A local chain makes blocks only on request, so its newest block can be old. */
export async function nextBlockTime(client: Pick<PublicClient, 'getBlock'>): Promise<bigint> {
  return (await client.getBlock({ blockTag: 'pending' }).catch(() => client.getBlock())).timestamp
}
