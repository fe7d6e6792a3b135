/** Tells which code an outbox has. Its address follows from its creation code and its route, so the address proves both. */
import { evidenceOutboxAbi } from '@nexus/chain/abi/EvidenceOutbox'
import type { Hex } from '@nexus/kit/canonical'
import { ownArtifact, placed } from '@nexus/runtime/chain/create2'
import { isAddressEqual } from 'viem'
import first from './first-outbox.json' with { type: 'json' }
import type { Route } from './outbox.ts'

/**
 * `first` is the outbox of release 0.5.0, which is never deployed again. Each of its entries names the committee in force, also one
 * that never comes online, and it hands over by `send` with the ID 0.
 */
export type OutboxCode = 'current' | 'first'

/** Returns undefined if the address is not that of an outbox with this route. */
export function findOutboxCode(address: Hex, route: Route): OutboxCode | undefined {
  const leadsHere = (bytecode: Hex) =>
    isAddressEqual(placed({ abi: evidenceOutboxAbi, bytecode }, [route]).address, address)
  if (leadsHere(ownArtifact('EvidenceOutbox').bytecode)) return 'current'
  return leadsHere(first.bytecode as Hex) ? 'first' : undefined // the file has hex
}
