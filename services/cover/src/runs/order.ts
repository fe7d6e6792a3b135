/** A single order and its ID. A run's line is shown as one too. */
import { DAY } from '@nexus/kit/time'
import { domainSeparator, type Hex, keccak256, stringToBytes } from 'viem'
import { Cursor } from './bytes.ts'

/** An order as the contract takes it. */
export interface Order {
  recipientId: Hex
  asset: Hex
  assets: bigint
  /** In the smallest unit of the currency. */
  amount: bigint
  currency: Hex
  rail: Hex
  provider: Hex
  payee: Hex
  /** unix seconds */
  sendBy: number
  answerBy: number
  replaces: Hex
}

/** Two accounts that act for a person. `id`: salted hash of the person's ID. */
export interface Recipient {
  initiator: Hex
  approver: Hex
  id: Hex
}

export const orderTypes = {
  Order: [
    { name: 'recipientId', type: 'bytes32' },
    { name: 'asset', type: 'address' },
    { name: 'assets', type: 'uint128' },
    { name: 'amount', type: 'uint128' },
    { name: 'currency', type: 'bytes3' },
    { name: 'rail', type: 'bytes32' },
    { name: 'provider', type: 'address' },
    { name: 'payee', type: 'bytes32' },
    { name: 'sendBy', type: 'uint40' },
    { name: 'answerBy', type: 'uint40' },
    { name: 'replaces', type: 'bytes32' },
  ],
} as const

/** The data that the initiator signs. Its hash is the order's ID. */
export const orderTypedData = (chainId: number, verifyingContract: Hex, message: Order) =>
  ({
    domain: { name: 'Nexus Fiat Orders', version: '1', chainId, verifyingContract },
    types: orderTypes,
    primaryType: 'Order',
    message,
  }) as const

const ORDER_TYPE = `Order(${orderTypes.Order.map(({ type, name }) => `${type} ${name}`).join(',')})`
const domains = new Map<string, { separator: Hex; typeHash: Hex }>()

/** The EIP-712 hash of `orderTypedData`. It hashes type and domain once, where `hashTypedData` does so for each order. */
export function orderIdOf(chainId: number, contract: Hex, order: Order): Hex {
  const key = `${chainId} ${contract}`
  const domain = domains.get(key) ?? {
    separator: domainSeparator(orderTypedData(chainId, contract, order)),
    typeHash: keccak256(stringToBytes(ORDER_TYPE)),
  }
  domains.set(key, domain)
  const words = new Cursor(new Uint8Array(12 * 32)).putHex(domain.typeHash).putHex(order.recipientId)
  words.skip(12).putHex(order.asset, 20)
  words.skip(16).putUint128(order.assets).skip(16).putUint128(order.amount)
  words.putHex(order.currency, 3).skip(29).putHex(order.rail)
  words.skip(12).putHex(order.provider, 20).putHex(order.payee)
  words.skip(27).putNumber(order.sendBy, 5).skip(27).putNumber(order.answerBy, 5).putHex(order.replaces)
  return keccakOf(new Cursor(new Uint8Array(66)).putHex('0x1901', 2).putHex(domain.separator).putHex(keccakOf(words)))
}

export const recipientIdOf = ({ initiator, approver, id }: Recipient): Hex =>
  keccakOf(new Cursor(new Uint8Array(96)).skip(12).putHex(initiator, 20).skip(12).putHex(approver, 20).putHex(id))

const keccakOf = ({ bytes }: Cursor): Hex => new Cursor(keccak256(bytes, 'bytes')).hash()

/** The offer that an order pays: the seconds by which its time to answer falls short of whole days. 0 for money at the day's rate. */
export const readReference = ({ sendBy, answerBy }: Pick<Order, 'sendBy' | 'answerBy'>): number =>
  (DAY - ((answerBy - sendBy) % DAY)) % DAY
