import { isDeployed, mined, placed, SINGLETON_FACTORY, type Wiring } from '@nexus/runtime/chain/create2'
import { type Address, encodeFunctionData, type Hex, type LocalAccount, pad, parseAbi } from 'viem'
import type { Call } from '../class-table.ts'
import { type Delegation, delegationTypedData, redeemArgs } from './delegation.ts'
import { artifactOf, purseCode } from './framework.ts'

const purseAbi = parseAbi(['function initialize(address[] signers, uint256 threshold)'])

/** The account that an owner fills for one agent. Only the owner can sign for it. */
const purseFor = (owner: Address, agent: Address) => {
  const data = encodeFunctionData({ abi: purseAbi, functionName: 'initialize', args: [[owner], 1n] })
  return placed(artifactOf('ERC1967Proxy'), [purseCode, data], pad(agent, { size: 32 }))
}

export const purseOf = (owner: Address, agent: Address): Address => purseFor(owner, agent).address

/** Anyone can do this: the purse belongs to its owner whoever deploys it. */
export async function ensurePurse(wiring: Wiring, owner: Address, agent: Address): Promise<Address> {
  const { address, data } = purseFor(owner, agent)
  if (!(await isDeployed(wiring, address))) await mined(wiring, 'deploy the purse', { to: SINGLETON_FACTORY, data })
  return address
}

/** Has the purse make any calls, for its owner. */
export async function asOwner(
  chainId: number,
  owner: LocalAccount,
  purse: Address,
  calls: readonly Call[],
  own: Delegation = { delegate: owner.address, delegator: purse, caveats: [], salt: 0n },
) {
  const signature: Hex = await owner.signTypedData(delegationTypedData(chainId, own))
  return redeemArgs(own, signature, calls)
}
