import type { Address, Hex, TransactionReceipt } from 'viem'
import type { Suite } from '../chain/open.ts'
import { storage } from '../ui/storage.ts'
import type { Summary } from './summary.ts'

/**
 * A request that a wallet got. The browser keeps it, so that the page finds it again after a reload and never asks for the same thing
 * twice. `hash` is null from the moment the wallet is asked until it answers: if the page is closed then, only the wallet knows.
 */
export interface Sent {
  hash: Hex | null
  /** Whether this was the last step, whose receipt tells the result. */
  isLast: boolean
  /** Without this step, and with it. */
  progress?: Record<'before' | 'after', Progress>
  /** Finds it under another hash. Earlier versions of the page did not keep it. */
  call?: SentCall
  order?: SentOrder
  /** The confirmation that was shown for it. */
  summary?: Summary
  /** Once it has succeeded: finds the account's part of the transaction. */
  result?: { account: Address; requestHash: Hex | null } | undefined
  /** A dialog has shown the result, and opens with an empty form the next time. */
  isSeen?: true
}

/** How far a list of calls has got. An approval is no step here, because it changes nothing by itself. */
export interface Progress {
  done: number
  count: number
}

/** Whether the page has seen it succeed, and keeps it only to show that again. */
export const isResult = ({ call, order }: Sent): boolean => !call && !order

/** An order that a passkey signed. Anyone can send it until its deadline, so only the chain can say what became of it. */
export interface SentOrder {
  /** Of the call that executes it. */
  data: Hex
  /** No block up to this one has it. */
  notUntil: number
}

/** A wallet can send the same call again for a higher fee, or another one in its place: then the hash that it gave leads nowhere. */
export interface SentCall {
  from: Address
  to: Address
  /** Of what the call says. */
  dataHash: Hex
  /** No block up to this one has it. */
  notUntil: number
  /** Its number among the transactions of the account, once the chain has shown it. */
  nonce?: number
  /** The call's bytes, which a contract wallet wraps in a transaction of another account. */
  data?: Hex
  isContract?: boolean
  /** It is the last call of a batch, whose ID stands in place of the hash. */
  isBatch?: boolean
  /** The nonce of a Safe at `notUntil`. */
  safeNonce?: number | undefined
  /** How far the events of a contract wallet were searched, and the transactions that turned out to be others. */
  searchedUntil?: number
  checked?: readonly Hex[]
}

export type Outcome =
  | { kind: 'mined'; receipt: TransactionReceipt }
  /** It can never be mined: another one has its number, or it was an order and has expired. */
  | { kind: 'replaced' }
  | { kind: 'waiting'; sent: Sent /** Whether the chain knows it, so that it can still be mined. */; isKnown: boolean }

const keyOf = ({ manifest }: Suite, name: string) => `nexus.sent.${manifest.genesis.slice(2, 10)}.${name}`

export function sentBefore(suite: Suite, name: string): Sent | null {
  const stored = storage.get(keyOf(suite, name))
  return stored === null ? null : (JSON.parse(stored) as Sent) // only this module writes it
}

export const remember = (suite: Suite, name: string, sent: Sent): void =>
  storage.set(keyOf(suite, name), JSON.stringify(sent))

export const forget = (suite: Suite, name: string): void => storage.remove(keyOf(suite, name))
