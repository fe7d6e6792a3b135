import { type Address, encodeAbiParameters, encodePacked, type Hex, pad, parseAbi, parseAbiParameters } from 'viem'
import type { Call } from '../class-table.ts'
import { manager } from './enforcers.ts'

/** A condition of a delegation. `args` are the redeemer's, and not signed. */
export interface Caveat {
  enforcer: Address
  terms: Hex
  args: Hex
}

export interface Delegation {
  delegate: Address
  delegator: Address
  caveats: readonly Caveat[]
  salt: bigint
}

export const managerAbi = parseAbi([
  'struct Caveat { address enforcer; bytes terms; bytes args; }',
  'struct Delegation { address delegate; address delegator; bytes32 authority; Caveat[] caveats; uint256 salt; bytes signature; }',
  'function redeemDelegations(bytes[] contexts, bytes32[] modes, bytes[] executions)',
  'event RedeemedDelegation(address indexed rootDelegator, address indexed redeemer, Delegation delegation)',
  'error InvalidDelegate()',
  'error InvalidERC1271Signature()',
  'error CannotUseADisabledDelegation()',
])

/** The delegator itself gives the right. */
const ROOT: Hex = `0x${'f'.repeat(64)}`
const SINGLE: Hex = pad('0x00', { size: 32 })
/** ERC-7579: several calls, all or none. */
const BATCH: Hex = pad('0x01', { dir: 'right', size: 32 })

/** The data that the owner signs. */
export const delegationTypedData = (chainId: number, { delegate, delegator, caveats, salt }: Delegation) =>
  ({
    domain: { name: 'DelegationManager', version: '1', chainId, verifyingContract: manager },
    types: {
      Delegation: [
        { name: 'delegate', type: 'address' },
        { name: 'delegator', type: 'address' },
        { name: 'authority', type: 'bytes32' },
        { name: 'caveats', type: 'Caveat[]' },
        { name: 'salt', type: 'uint256' },
      ],
      Caveat: [
        { name: 'enforcer', type: 'address' },
        { name: 'terms', type: 'bytes' },
      ],
    },
    primaryType: 'Delegation',
    message: {
      ...{ delegate, delegator, authority: ROOT, salt },
      caveats: caveats.map(({ enforcer, terms }) => ({ enforcer, terms })),
    },
  }) as const

const contextType = parseAbiParameters([
  'Delegation[] delegations',
  'struct Delegation { address delegate; address delegator; bytes32 authority; Caveat[] caveats; uint256 salt; bytes signature; }',
  'struct Caveat { address enforcer; bytes terms; bytes args; }',
])
const batchType = parseAbiParameters([
  'Execution[] calls',
  'struct Execution { address to; uint256 value; bytes data; }',
])

const executionOf = ({ to, value, data }: Call) => encodePacked(['address', 'uint256', 'bytes'], [to, value, data])

/** Has the purse make these calls, by right of a delegation. Several calls succeed or fail together. */
export function redeemArgs(delegation: Delegation, signature: Hex, calls: readonly Call[]) {
  const { delegate, delegator, caveats, salt } = delegation
  const context = encodeAbiParameters(contextType, [
    [{ delegate, delegator, authority: ROOT, caveats, salt, signature }],
  ])
  const [only, ...others] = calls
  const isSingle = only !== undefined && others.length === 0
  const execution = isSingle ? executionOf(only) : encodeAbiParameters(batchType, [calls])
  return [[context], [isSingle ? SINGLE : BATCH], [execution]] as const
}
