/** Where an endpoint limits ranges, each scan takes many requests. One scan of all the network's contracts is then the cheapest. */

import { addressAt, placed } from '@nexus/chain/contracts'
import { listRailFactories } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { askForLogs, type Blocks } from '@nexus/runtime/events/logs'
import { isTooFast } from '@nexus/runtime/rpc/failures'
import { type Address, type Client, getContractAddress, zeroAddress } from 'viem'
import { getTransactionCount } from 'viem/actions'

/** Most endpoints give the events of so many blocks at once. */
const FEW_BLOCKS = 10_000n
/** The event cache keeps each filter by itself, so the list of addresses changes only with so many new contracts. */
const CLONES_PER_STEP = 32
/** Endpoints take about a thousand addresses in a filter. */
const MAX_CLONES = 448

/** By transport. */
const verdicts = new WeakMap<object, boolean>()

/** Asks for the events of an account that has none. */
export async function limitsRanges(client: Client, blocks: Blocks): Promise<boolean> {
  // Commands ask for few blocks at a time, and check each answer for late events.
  if (client.transport.type === 'endpoints') return true
  if (blocks.to - blocks.from < FEW_BLOCKS) return false
  const known = verdicts.get(client.transport.request)
  if (known !== undefined) return known
  const send = (method: string, params: unknown) => client.request({ method, params } as never) // any method passes
  const isLimited = await askForLogs(send, { address: zeroAddress }, blocks).then(
    () => false,
    error => (isTooFast(error) ? Promise.reject(error) : true),
  )
  verdicts.set(client.transport.request, isLimited)
  return isLimited
}

/** A factory's nonce tells the addresses of its clones. One that is missed only costs a scan of its own. */
async function listClones(client: Client, factory: Address | undefined): Promise<Address[]> {
  if (!factory) return []
  const count = await getTransactionCount(client, { address: factory })
  const length = Math.min(Math.ceil(count / CLONES_PER_STEP) * CLONES_PER_STEP, MAX_CLONES)
  return Array.from({ length }, (_, n) => getContractAddress({ from: factory, nonce: BigInt(n + 1) }))
}

/** With its rails and rounds, and without the contracts that hold documents: those are most of the bytes. */
export async function listOwnContracts(client: Client, manifest: Manifest): Promise<string[]> {
  const { rails, funding, termsStore, contracts } = manifest
  const railFactories = listRailFactories(rails)
  const clones = await Promise.all([...railFactories, funding?.factory].map(factory => listClones(client, factory)))
  const others = [termsStore, contracts?.['CoverProducts'], funding?.attestations]
  const own = placed.flatMap(([, place]) => addressAt(manifest, place) ?? []).filter(one => !others.includes(one))
  const gate = contracts?.['AttestationGate'] ? [contracts['AttestationGate']] : []
  return [
    ...new Set([...own, ...railFactories, ...gate, ...clones.flat()].map(address => address.toLowerCase())),
  ].sort()
}
