import type { PostedResultOf } from '@nexus/payout/keeper/jobs/jobs'

/** Computes a round's match from its donations, so that a keeper can check a posted result and pay it out. */
export const postedResultOf: PostedResultOf = async (chain, address) => {
  const [{ readRound }, { forecast }] = await Promise.all([
    import('@nexus/funding/chain/round'),
    import('@nexus/funding/chain/forecast'),
  ])
  const { posted } = forecast(await readRound(chain, address))
  if (!posted) throw new Error(`round ${address} has no posted result`)
  return {
    root: posted.posting.resultRoot,
    lineOf: projectId => ({ leaf: posted.results[projectId], path: posted.resultTree.path(projectId) }),
  }
}
