/** A member's vote as typed data, which any account can send once it is signed. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { type Address, type Hex, hashTypedData, parseAbiParameters } from 'viem'
import type { GovernedNetwork } from '../contracts.ts'
import { requireSignature, type TypedData } from '../signing/signature.ts'
import { type Support, supportNumber } from './calls.ts'

export interface RailBallot {
  governor: Address
  proposalId: bigint
  voter: Address
  support: Support
  reason: string
}

const types = {
  ExtendedBallot: parseAbiParameters(
    'uint256 proposalId, uint8 support, address voter, uint256 nonce, string reason, bytes params',
  ),
}

/** Its nonce is the proposal's own, so that ballots for several proposals can wait side by side. */
export async function readBallotTypedData({ client }: GovernedNetwork, ballot: RailBallot): Promise<TypedData> {
  const { proposalId, voter, reason } = ballot
  const governor = { address: ballot.governor, abi: railGovernorAbi } as const
  const [[, name, version, chainId], nonce] = await Promise.all([
    client.readContract({ ...governor, functionName: 'eip712Domain' }),
    client.readContract({ ...governor, functionName: 'nonces', args: [voter, BigInt.asUintN(192, proposalId)] }),
  ])
  return {
    domain: { name, version, chainId: Number(chainId), verifyingContract: ballot.governor },
    types,
    primaryType: 'ExtendedBallot',
    message: { proposalId, support: supportNumber(ballot.support), voter, nonce, reason, params: '0x' },
  }
}

/** @throws NexusError `bad-signature`, `too-few-signatures` */
export async function planSignedVote(network: GovernedNetwork, ballot: RailBallot, given: Hex): Promise<PlannedCall> {
  const { governor, proposalId, voter, support, reason } = ballot
  const digest = hashTypedData(await readBallotTypedData(network, ballot))
  return {
    label: `vote of ${voter}`,
    address: governor,
    abi: railGovernorAbi,
    functionName: 'castVoteWithReasonAndParamsBySig',
    args: [
      proposalId,
      supportNumber(support),
      voter,
      reason,
      '0x',
      await requireSignature(network, voter, digest, given),
    ],
  }
}
