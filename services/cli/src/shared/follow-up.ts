import type { FollowUp, Plan, SentCall } from './write.ts'

/** The fields of a plan that has a follow-up. */
export const followedBy = (followUp: FollowUp): Pick<Plan, 'followUp' | 'after'> => ({
  followUp,
  after: sent => applyFollowUp(followUp, sent),
})

/** Safe to repeat. */
async function applyFollowUp(followUp: FollowUp, [sent]: readonly SentCall[]): Promise<void> {
  const { file } = followUp
  if ('document' in followUp) return (await import('./files.ts')).writeJson(file, followUp.document)
  const { addEpisode, readEpisodes } = await import('@nexus/governance/agents/episodes')
  if (sent && (await readEpisodes(file)).some(({ episode }) => episode.tx === sent.tx)) return
  await addEpisode(file, { at: new Date().toISOString(), ...followUp.episode, ...(sent && { tx: sent.tx }) })
}
