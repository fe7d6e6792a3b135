/** The IDs and accounts of everything that a run can spend. None takes a request. */
import { type Address, concat, encodeAbiParameters, getContractAddress, type Hex, keccak256, stringToHex } from 'viem'
import { lower } from './bytes.ts'
import { type Recipient, recipientIdOf } from './order.ts'

export interface Officers {
  initiator: Address
  approver: Address
}

/** The contract keeps separate books for each pair of officers and token. */
export interface Payer extends Officers {
  asset: Address
}

/** Where a member's money comes from. `id` is a `coverGroupId`, the hash of a member list's root, or the member herself. */
export interface Origin {
  kind: 'cover' | 'list' | 'single'
  id: Hex
}

export const isSameOfficers = (a: Officers, b: Officers): boolean =>
  lower(a.initiator) === lower(b.initiator) && lower(a.approver) === lower(b.approver)

export const isSamePayer = (a: Payer, b: Payer): boolean => isSameOfficers(a, b) && lower(a.asset) === lower(b.asset)

/** The `Recipient.id` of those who bought an offer from a seller. */
export const coverGroupId = (seller: Address, cover: Hex | bigint): Hex =>
  keccak256(
    encodeAbiParameters(
      [{ type: 'string' }, { type: 'address' }, { type: 'uint256' }],
      ['Nexus group', seller, BigInt(cover)],
    ),
  )

/** Without it, a line could name a list's account as one person's, and take all of its money. */
const LIST_TAG = stringToHex('NexusLst')

/** The `Recipient.id` of an account whose receipts the members of a list share by weight. */
export const listGroupId = (members: Hex): Hex => `${LIST_TAG}${lower(members).slice(LIST_TAG.length)}`

export const isListGroupId = (id: Hex): boolean => id.startsWith(LIST_TAG)

/** The `Recipient.id` that has an origin's money. That of a run's returns is the run's ID. */
export const sourceIdOf = ({ kind, id }: Origin): Hex => (kind === 'list' ? listGroupId(id) : lower(id))

/** As the contract's `accountOf`: an ERC-1167 clone of the inbox, which is the first contract that it created. */
export function accountsAt(contract: Address): (recipientId: Hex) => Address {
  const inbox = getContractAddress({ from: contract, nonce: 1n })
  const bytecode = concat(['0x3d602d80600a3d3981f3363d3d373d3d3d363d73', inbox, '0x5af43d82803e903d91602b57fd5bf3'])
  return salt => getContractAddress({ opcode: 'CREATE2', from: contract, salt, bytecode })
}

export const accountOf = (payoutRuns: Address, recipient: Recipient): Address =>
  accountsAt(payoutRuns)(recipientIdOf(recipient))
