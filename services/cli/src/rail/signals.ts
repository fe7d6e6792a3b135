import { ONLY_THE_MODEL, otherSignalsText } from '@nexus/cover/playbooks/pool-signals'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { readRailFile } from '@nexus/governance/rail/file/proposals'
import { checkPoolSignals } from '@nexus/governance/rail/file/signals'
import type { Rail } from '@nexus/governance/rail/read'
import type { Hex } from 'viem'
import type { CommandNetwork } from '../shared/network.ts'

/** Null if the pool pays only on the signals of the rail's file. */
export async function readSignalWarning(network: CommandNetwork, rail: Rail, poolId: Hex): Promise<string | null> {
  const check = await checkPoolSignals(network, await readRailFile(network, rail), poolId, loadCatalogue)
  if (check.kind === 'own') return null
  if (check.kind === 'other') return otherSignalsText(poolId, check.names)
  const cause = check.kind === 'unstated' ? 'the rail has no file with signals' : "the rail's file cannot be read"
  return `${cause}. ${ONLY_THE_MODEL}: read it with \`nexus pool show\``
}
