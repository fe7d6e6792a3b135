import type { Rail } from '@nexus/governance/contracts'
import { readTermsInForce } from '@nexus/governance/rail/file/in-force'
import { stageText } from '@nexus/governance/rail/file/pools'
import { printable } from '@nexus/kit/printable'
import type { CommandNetwork } from '../shared/network.ts'

const section = (title: string, lines: readonly string[]) =>
  lines.length > 0 ? ['', title, ...lines.map(line => `  ${line}`)] : []

/** What `nexus rail show` says of the rail's file. A rail without one has no lines. */
export async function showTerms(network: CommandNetwork, rail: Rail) {
  const { pools, unread, later, proposed } = await readTermsInForce(network, rail)
  const lines = [
    ...pools.flatMap(pool =>
      section(`In force for ${pool.name} of ${pool.year}`, [
        ...pool.sentences,
        ...pool.stages.map(stage => stageText(pool, stage)),
        `nexus pool show ${pool.poolId}`,
      ]),
    ),
    ...unread.map(({ poolId }) => `Warning: cannot read the terms of a pool. For the cause: nexus pool show ${poolId}`),
    ...section('Adopted, but no pool pays by it yet', later),
    ...proposed.flatMap(({ proposalId, added, removed }) =>
      section(`Only proposed, by proposal ${proposalId}`, [
        ...removed.map(line => `No longer: ${line}`),
        ...(added ?? ['Its file cannot be read.']),
      ]),
    ),
  ]
  const inForce = pools.map(({ name, year, poolId, fileHash, sentences, stages }) => ({
    name,
    year,
    poolId,
    fileHash,
    sentences,
    stages,
  }))
  return { terms: { inForce, unread, later, proposed }, lines: lines.map(printable) }
}
