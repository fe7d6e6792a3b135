import type { PostedResultOf } from '@nexus/payout/keeper/jobs/jobs'

/** Computes a round's match from its donations, so that a keeper can check a posted result and pay it out. */
export const postedResultOf: PostedResultOf = async (chain, address) => {
  const [{ readRound }, { forecast }, { lineOf }, { computeFinalMatch }, { hashAmounts }] = await Promise.all([
    import('@nexus/funding/chain/round'),
    import('@nexus/funding/chain/forecast'),
    import('@nexus/funding/chain/line'),
    import('@nexus/funding/cocm/check'),
    import('@nexus/funding/cocm/post'),
  ])
  const round = await readRound(chain, address)
  if (round.cocm) {
    const amounts = await computeFinalMatch(round)
    return { root: hashAmounts(address, amounts), amounts, lineOf: projectId => lineOf(round, projectId) }
  }
  const { posted } = forecast(round)
  if (!posted) throw new Error(`round ${address} has no posted result`)
  return {
    root: posted.posting.resultRoot,
    lineOf: projectId => ({ leaf: posted.results[projectId], path: posted.resultTree.path(projectId) }),
  }
}
