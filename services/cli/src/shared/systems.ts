/** A command for a system that the network leaves out is refused as soon as the manifest is read. */
import type { Manifest } from '@nexus/chain/manifest'
import { missingSystem } from '@nexus/chain/system-choice'
import { leavesOut, type System, systemNames } from '@nexus/chain/systems'

/** The commands of each system. A group's name stands for all of its commands. */
export const systemCommands: Record<System, readonly string[]> = {
  rounds: ['round', 'residents', 'list rounds', 'rail open-round', 'rail fund-round', 'rail review', 'rail release'],
  rails: ['rail', 'report rails'],
  // The group `nvm` asks for the seats by itself, because `nvm watch` serves every network.
  nvm: ['list decisions'],
  oracle: [
    'operator',
    'relayer',
    'observatory',
    'station',
    'feed',
    'dispute',
    'complaint',
    'deploy operators',
    'deploy stores',
    'report stix',
  ],
  covers: [
    'cover',
    'plan',
    'pool',
    'distribution',
    'fiat',
    'reconstruct',
    'agent buy',
    'list offers',
    'list pools',
    'list holdings',
    'list payouts',
    'rail fee',
    'rail endorse',
    'rail subsidise',
    'rail fund-plan',
    'rail facility',
    'report donor',
    'report climate',
    'report notice',
    'report verify-notice',
  ],
}

/** @throws NexusError `no-funding`, `no-rails`, `no-governance`, `no-oracle`, `no-cover-pools` */
export function requireCommandSystems(
  manifest: Pick<Manifest, 'systems' | 'funding' | 'rails' | 'governance'>,
  [group = '', command = '']: readonly string[],
): void {
  for (const name of [group, `${group} ${command}`]) {
    const system = systemNames.find(one => systemCommands[one].includes(name))
    if (system && leavesOut(manifest, system)) throw missingSystem(system)
  }
}
