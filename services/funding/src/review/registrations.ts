/** Reads with which attestations some donors have registered in a round, and which of them have been given a new wallet since. */
import type { Readable } from '@nexus/actions/reading'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { type Gate, isSamePerson } from '../chain/gate.ts'
import { roundsOn } from '../chain/network.ts'
import type { RoundOnChain } from '../chain/round.ts'
import { findTimedGate } from '../cocm/donors.ts'
import { type Attestation, readAttestationsOf, readStandingSince } from './revocations.ts'

export interface Registrations {
  gate: Gate | undefined
  /** The attestations with which each account has registered in this round. */
  registered: ReadonlyMap<Address, Hex[]>
  attestations: ReadonlyMap<Address, Attestation[]>
  /** By revoked account: the account that the attester has attested as the same person since, as for a lost wallet. */
  successors: ReadonlyMap<Address, Address>
}

async function findSuccessors(
  network: Readable,
  gate: Gate | undefined,
  registered: Registrations['registered'],
  attestations: readonly Attestation[],
): Promise<Map<Address, Address>> {
  const revoked = attestations.filter(
    ({ uid, account, revokedAt }) => revokedAt > 0 && registered.get(account)?.at(-1) === uid,
  )
  if (!gate || revoked.length === 0) return new Map()
  const since = revoked.reduce((first, { revokedAt }) => Math.min(first, revokedAt), Number.POSITIVE_INFINITY)
  const newer = (await readStandingSince(network, gate, since)).filter(({ account }) => !registered.has(account))
  return new Map(
    revoked.flatMap(old => {
      const successor = newer.find(one => one.attestedAt >= old.revokedAt && isSamePerson(one.data, old.data))
      return successor ? [[old.account, successor.account] as const] : []
    }),
  )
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
    successors: await findSuccessors(network, gate, registered, attestations),
  }
}
