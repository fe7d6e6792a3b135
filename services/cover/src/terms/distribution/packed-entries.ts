import type { Hex } from 'viem'
import type { FiatRecipient } from './fiat.ts'
import type { Entries, Entry } from './sum-tree.ts'

const [ACCOUNT, WEIGHT, SALT] = [20, 8, 32]
const SIZE = ACCOUNT + WEIGHT + SALT

/** The entries of a list in 60 bytes each. As objects they take four times as much. */
export interface PackedEntries extends Entries {
  /** @param entry with a weight below 2^64 */
  push(entry: Entry): void
}

export function packedEntries(capacity: number): PackedEntries {
  const bytes = Buffer.alloc(SIZE * capacity)
  let length = 0
  const hex = (at: number, size: number): Hex => `0x${bytes.toString('hex', at, at + size)}`
  const read = (at: number): Entry => ({
    account: hex(at, ACCOUNT),
    weight: bytes.readBigUInt64BE(at + ACCOUNT),
    salt: hex(at + ACCOUNT + WEIGHT, SALT),
  })
  return {
    get length() {
      return length
    },
    push({ account, weight, salt }) {
      const at = SIZE * length
      bytes.writeBigUInt64BE(weight, at + ACCOUNT) // throws beyond the capacity
      bytes.write(account.slice(2), at, ACCOUNT, 'hex')
      bytes.write(salt.slice(2), at + ACCOUNT + WEIGHT, SALT, 'hex')
      length++
    },
    slice: (from, to) => Array.from({ length: Math.min(to, length) - from }, (_, n) => read(SIZE * (from + n))),
    *[Symbol.iterator]() {
      for (let place = 0; place < length; place++) yield read(SIZE * place)
    },
  }
}

export interface PackedRecipients extends Iterable<FiatRecipient> {
  push(recipient: FiatRecipient): void
}

/** A recipient has the shape of an entry without a weight. */
export function packedRecipients(capacity: number): PackedRecipients {
  const packed = packedEntries(capacity)
  return {
    push: ({ account, recipientId }) => packed.push({ account, weight: 0n, salt: recipientId }),
    *[Symbol.iterator]() {
      for (const { account, salt } of packed) yield { account, recipientId: salt }
    },
  }
}
