import type { Hex } from '@nexus/kit/canonical'
import type { Configuration } from '@nexus/runtime/evidence-registry/registry'
import type { SigningKey } from '@nexus/runtime/keys/device-key'
import type { Sender } from '@nexus/runtime/sender/sender'
import type { Clock } from '@nexus/runtime/service/clock'
import type { Log } from '@nexus/runtime/service/log'
import type { Peer } from './peers.ts'
import type { ReportDomain } from './signatures.ts'
import type { PackRecord, State, StoredReceipt } from './state.ts'

export interface GatherDeps {
  clock: Clock
  log: Log
  state: State
  sender: Pick<Sender, 'submit'>
  domain: ReportDomain
  operator: Hex
  /** Or what signs with it. */
  privateKey: SigningKey
  peers: ReadonlyMap<Hex, Peer>
  /** How long those who are to sign a report may take before others are asked as well. */
  graceMs: number
  /** How long an attempt waits for answers. They are taken later too. Left out, it waits for all. */
  patienceMs?: number
  /** By pack: the signatures of earlier attempts. Left out, each attempt begins anew. */
  collections?: Map<Hex, Collection>
  /** Our own receipt under a configuration. */
  ownReceipt(pack: PackRecord, configuration: Configuration): StoredReceipt | Promise<StoredReceipt>
  /** Told of a peer that does not know a pack. */
  onUnknown(peer: Peer, aepId: Hex): void
}

export type GatherOutcome =
  | { kind: 'submitted'; signers: number }
  /** Too few answered; nothing was sent. `isRefused`: so many have refused the pack that the others are no quorum. */
  | { kind: 'waiting'; for: 'receipts' | 'signatures'; have: number; need: number; isRefused?: true }

/** The signatures of one pack under one configuration. They are kept from one attempt to the next. */
export interface Collection {
  readonly version: number
  /** Asks those who owe an answer, until a quorum has signed, nobody is left to answer, or `patienceMs` are over. */
  attempt(): Promise<GatherOutcome>
}
