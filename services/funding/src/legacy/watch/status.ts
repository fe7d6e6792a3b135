import type { Address } from 'viem'
import { isRight } from '../known-round.ts'
import { answersFor, type Scene, type WatchedPost } from './plan.ts'

/** Live or final, and not what the gifts give. */
export function wrongPosts({ posts, rounds }: Scene): WatchedPost[] {
  return posts.filter(({ round, status, posting }) => {
    const known = rounds.find(one => one.address === round)?.known
    return (status === 'live' || status === 'final') && known !== undefined && !isRight(known, posting)
  })
}

/** The least that is left on a clock which is running and on which we have to move. */
export function clockLeft(scene: Scene, self: Address): { challengeId: bigint; leftSeconds: number } | undefined {
  const { posts, challenges, nowSeconds } = scene
  return challenges
    .flatMap(({ challengeId, postId, challenger, view, moveBy }) => {
      const post = posts.find(one => one.postId === postId)
      if (view.turn === 'closed' || post?.status !== 'live') return []
      const isRunning = view.turn.startsWith('poster') ? answersFor(scene, post.poster, self) : challenger === self
      return isRunning ? [{ challengeId, leftSeconds: moveBy - nowSeconds }] : []
    })
    .sort((a, b) => a.leftSeconds - b.leftSeconds)[0]
}
