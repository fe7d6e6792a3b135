import { hasSystem } from '@nexus/chain/systems'
import { type EmergencyView, readEmergencies } from '@nexus/governance/emergencies'
import { type OpenStop, readOpenStops } from '@nexus/governance/nvm/open-stops'
import { listStoppableParts, type StoppablePart } from '@nexus/governance/nvm/stops'
import type { Suite } from '../chain/open.ts'

/** A part of the system that can be stopped; each has a text of its own. */
export interface Part extends Omit<StoppablePart, 'pausedUntil'> {
  /** Unix seconds; null while it runs. */
  pausedUntil: number | null
  /** As `pausedUntil`, but the pools' brake counts too, which also holds the facilities. */
  stoppedUntil: number | null
  /** The stops that seats have proposed, and not carried out. */
  open: readonly OpenStop[]
}

export interface Stops {
  parts: readonly Part[]
  /** Newest first. */
  past: readonly EmergencyView[]
}

export async function readStops(suite: Suite): Promise<Stops> {
  const [parts, past, { timestamp }] = await Promise.all([
    listStoppableParts(suite),
    suite.manifest.governance ? readEmergencies(suite) : [],
    suite.client.getBlock(),
  ])
  const inForce = (until: number) => (until > timestamp ? until : null)
  const poolsUntil = parts.find(({ name }) => name === 'pools')?.pausedUntil ?? 0
  const shown = parts
    .filter(({ name }) => hasSystem(suite.manifest, 'covers') || (name !== 'pools' && name !== 'facilities'))
    .map(async part => ({
      ...part,
      pausedUntil: inForce(part.pausedUntil),
      stoppedUntil: inForce(Math.max(part.pausedUntil, part.name === 'facilities' ? poolsUntil : 0)),
      open: await readOpenStops(suite, part.address),
    }))
  return { parts: await Promise.all(shown), past: past.toReversed() }
}
