/** The groups and runs of a programme. */
import type { Readable } from '@nexus/actions/reading'
import { isSameOfficers, type Officers, type Origin } from '@nexus/cover/runs/groups'
import { type RunsReader, runsOf } from '@nexus/cover/runs/reader'
import type { RunsView } from '@nexus/cover/runs/view'
import type { Vault } from '../../people/vault/types.ts'
import { openLists } from '../list-store/client.ts'

/** A reader remembers the lists that it has verified. */
const readers = new WeakMap<Readable, RunsReader>()

/** Undefined on a network without runs. */
export async function readRuns(network: Readable): Promise<RunsView | undefined> {
  return network.manifest.payoutRuns && requireRuns(network)
}

/** @throws NexusError `no-payout-runs` */
export function requireRuns(network: Readable): Promise<RunsView> {
  const reader = readers.get(network) ?? runsOf(network, openLists(network))
  readers.set(network, reader)
  return reader.read()
}

export const listMemberLists = (vault: Vault, officers: Officers): Origin[] =>
  (vault.accounts?.lists() ?? [])
    .filter(list => isSameOfficers(list, officers))
    .map(({ root }) => ({ kind: 'list', id: root }))
