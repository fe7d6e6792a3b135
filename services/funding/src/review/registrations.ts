/** Reads with which attestations some donors have registered in a round, and which of them have been given a new wallet since. */
import type { Readable } from '@nexus/actions/reading'
import { findSuccessors } from '@nexus/actions/successors'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, getAddress, type Hex } from 'viem'
import type { Gate } from '../chain/gate.ts'
import { roundsOn } from '../chain/network.ts'
import type { RoundOnChain } from '../chain/round.ts'
import { findTimedGate } from '../cocm/donors.ts'
import { type Attestation, readAttestationsOf } from './revocations.ts'

export interface Registrations {
  gate: Gate | undefined
  /** The attestations with which each account has registered in this round. */
  registered: ReadonlyMap<Address, Hex[]>
  attestations: ReadonlyMap<Address, Attestation[]>
  /** By revoked account: the new wallet of the same person, while that can register. */
  successors: ReadonlyMap<Address, Address>
}

/** The successors of these donors that can still register. @returns them by donor */
export async function readSuccessors(
  network: Readable,
  { address, terms, status, timestamp, given }: RoundOnChain,
  accounts: readonly Address[],
): Promise<Map<Address, Address>> {
  if (status !== 'open' || timestamp >= terms.reviewUntil) return new Map()
  const donors = new Set(given.map(({ contributor }) => contributor))
  const asked = accounts.map(account => getAddress(account)).filter(account => donors.has(account))
  return findSuccessors(roundsOn(network), { round: address, gate: terms.gate }, asked)
}

/** @param accounts with their checksums */
export async function readRegistrations(
  network: Readable,
  round: RoundOnChain,
  accounts: readonly Address[],
): Promise<Registrations> {
  const chain = roundsOn(network)
  const [gate, events] = await Promise.all([
    findTimedGate(chain, round.terms.gate),
    readEvents(network.client, {
      address: round.address,
      abi: quadraticRoundAbi,
      eventName: 'PersonRegistered',
      fromBlock: chain.fromBlock,
      toBlock: round.atBlock,
      strict: true,
    }),
  ])
  const registered = new Map(accounts.map(account => [account, [] as Hex[]]))
  for (const { args } of events) registered.get(args.account)?.push(args.attestation)
  const uids = [...registered.values()].flat()
  const attestations = gate ? await readAttestationsOf(network, gate, [...registered.keys()], uids) : []
  return {
    gate,
    registered,
    attestations: Map.groupBy(attestations, one => one.account),
    successors: await readSuccessors(network, round, accounts),
  }
}
