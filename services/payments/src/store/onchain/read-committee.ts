import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'

/** The committee in force, with addresses in lower case. @throws NexusError `no-committee` */
export async function readCommittee(client: Pick<Readable['client'], 'readContract'>, address: Hex) {
  const registry = { address, abi: evidenceRegistryAbi } as const
  const version = await withChainErrors(() =>
    client.readContract({ ...registry, functionName: 'currentConfigVersion' }),
  )
  if (version === 0) throw inputError('no-committee', 'no committee is in force', {})
  const [operators, quorum] = await withChainErrors(() =>
    client.readContract({ ...registry, functionName: 'configuration', args: [version] }),
  )
  return { version, quorum, operators: operators.map(one => one.toLowerCase() as Hex) }
}

/** 0 for a feed without an anchor. */
export async function readLatestSequence(
  client: Pick<Readable['client'], 'readContract'>,
  address: Hex,
  feedId: Hex,
): Promise<number> {
  const latest = await unlessRefused(() =>
    client.readContract({ address, abi: evidenceRegistryAbi, functionName: 'latestOf', args: [feedId] }),
  )
  return 'value' in latest ? latest.value[0].sequence : 0
}
