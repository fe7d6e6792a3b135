import { readPublishedFile, readRailFile } from '@nexus/governance/rail/file/proposals'
import { checkPoolSignals } from '@nexus/governance/rail/file/signals'
import { findRail } from '@nexus/governance/rail/read'
import type { Hex } from 'viem'
import { useSuite } from '../../chain/suite.tsx'
import { useRead } from '../../ui/read.ts'
import { useFileWords } from './words.ts'

interface SignalNoteProps {
  railId: bigint
  poolId: Hex
  /** Of a file that is adopted together with the pool. */
  fileHash?: Hex | null
  /** Voters are also told if there is no file to compare with. */
  isVote?: true
}

async function loadCatalogue() {
  const { packed } = await import('virtual:sources')
  return { datasets: () => packed }
}

/** Warns of a pool that pays on other signals than those of a rail's file. */
export function SignalNote({ railId, poolId, fileHash, isVote }: SignalNoteProps) {
  const { say } = useFileWords()
  const suite = useSuite()
  const { data: check, error } = useRead(`signals ${railId} ${poolId} ${fileHash}`, async () => {
    const file = fileHash
      ? { json: await readPublishedFile(suite, fileHash) }
      : await readRailFile(suite, await findRail(suite, `${railId}`))
    return checkPoolSignals(suite, file, poolId, loadCatalogue)
  })
  const kind = check?.kind ?? (error ? 'unreadable' : null)
  if (kind === null || kind === 'own' || (kind === 'unstated' && !isVote)) return null
  const names = check?.kind === 'other' ? `\u2068${check.names.join(', ')}\u2069` : ''
  return (
    <p role="note">
      {say(`signals.${kind}`, { names })} {say('signals.only-model')}
    </p>
  )
}
