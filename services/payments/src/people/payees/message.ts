/** What the approver signs for changed payees (EIP-712). A Safe's service publishes messages, so they have no name and no whole number. */
import { concat, domainSeparator, type Hex, hashStruct, keccak256, stringToHex, type TypedDataDefinition } from 'viem'
import { maskAccount, maskId } from '../../formats/same-person.ts'
import type { SigningChain } from '../../store/onchain/signature.ts'
import type { KeptEntry } from '../vault/types.ts'
import type { SignedKind } from './log.ts'

export type Deployment = Pick<SigningChain, 'chainId' | 'contract'>

export const officersDomain = ({ chainId, contract }: Deployment) =>
  ({ name: 'Nexus Payees', version: '1', chainId, verifyingContract: contract }) as const

const types = {
  PayeeChanges: [{ name: 'changes', type: 'Change[]' }],
  Change: [
    { name: 'insured', type: 'string' },
    { name: 'change', type: 'string' },
    { name: 'payTo', type: 'string' },
    { name: 'recipientId', type: 'bytes32' },
    { name: 'payee', type: 'bytes32' },
    { name: 'sequence', type: 'uint32' },
  ],
} as const

/** Signed, so never reword them. */
export const CHANGE_WORDS: Record<SignedKind, string> = {
  number: 'Another number',
  heir: 'Deceased: pay the heir',
  alive: 'Not deceased after all',
}

export interface SignableChange {
  recipientId: Hex
  sequence: number
  kind: SignedKind
  entry: Pick<KeptEntry, 'payee' | 'person' | 'to'>
}

const toLine = ({ recipientId, sequence, kind, entry }: SignableChange) => ({
  insured: maskId(entry.person),
  change: CHANGE_WORDS[kind],
  payTo: maskAccount(entry.to),
  recipientId,
  payee: entry.payee,
  sequence,
})

export const changesTypedData = (at: Deployment, changes: readonly SignableChange[]): TypedDataDefinition => ({
  domain: officersDomain(at),
  types,
  primaryType: 'PayeeChanges',
  message: { changes: changes.map(toLine) },
})

export const hashChange = (change: SignableChange): Hex =>
  hashStruct({ types, primaryType: 'Change', data: toLine(change) })

const TYPE_HASH = keccak256(
  stringToHex(
    Object.entries(types)
      .map(([struct, fields]) => `${struct}(${fields.map(({ type, name }) => `${type} ${name}`).join()})`)
      .join(''),
  ),
)

/** The message's hash from those of its changes, so that each can be checked after the others' people are erased. */
export const digestChanges = (at: Deployment, hashes: readonly Hex[]): Hex =>
  keccak256(
    concat([
      '0x1901',
      domainSeparator({ domain: officersDomain(at) }),
      keccak256(concat([TYPE_HASH, keccak256(concat(hashes))])),
    ]),
  )
