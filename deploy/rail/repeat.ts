/** What a member proposes in place of a proposal that has failed. */
import { ADOPTION, type FileProposal, findMotion, formatProposal } from '@nexus/governance/rail/file/proposals'
import { rationaleOf } from '@nexus/governance/rail/proposal'
import type { Motion } from './motion.ts'

type Failed = Pick<FileProposal, 'calls' | 'description' | 'fileHash' | 'motions'>

/**
 * Leaves out what has lapsed meanwhile, such as a layer that is no longer on sale: its call would make all others revert.
 * @param wanted its motions that the file still asks for, each after those that it requires
 * @param executeAt the earliest execution, in unix seconds
 * @returns undefined if nothing is left
 */
export async function draftRepeat(
  failed: Failed,
  wanted: readonly Motion[],
  executeAt: number,
): Promise<Pick<Failed, 'calls' | 'description'> | undefined> {
  const motions: Motion[] = []
  const isLost = (key: string) => findMotion(failed, key) && !findMotion({ motions }, key)
  for (const motion of wanted) {
    const { createCalls, deadline = Number.POSITIVE_INFINITY, requires = [] } = motion
    if (createCalls && executeAt < deadline && !requires.some(isLost)) motions.push(motion)
  }
  const { fileHash, calls } = failed
  const description = `Again: ${rationaleOf(failed)}`
  // A file is adopted as a whole. Its clerk moves the dates, and apply then proposes it.
  if (!fileHash || findMotion(failed, ADOPTION) || motions.length === failed.motions.length)
    return { calls, description }
  if (motions.length === 0) return undefined
  const [title = ''] = description.split('\n')
  const notes = (await Promise.all(motions.map(one => one.readNotes?.() ?? []))).flat()
  return {
    calls: (await Promise.all(motions.map(one => one.createCalls?.() ?? []))).flat(),
    description: formatProposal({ title, motions, notes, fileHash }),
  }
}
