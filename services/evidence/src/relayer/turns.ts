/**
 * An operator signs one pack for each sequence, so two observatories that seal at the same moment can split the committee. Each therefore
 * asks for a turn first. A turn is advice among honest observatories: no pack is refused for lack of one.
 */
import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import type { FastifyInstance } from '@nexus/runtime/http/server'
import type { Clock } from '@nexus/runtime/service/clock'
import { address, hash } from '@nexus/runtime/service/config'
import { z } from 'zod'

/** Long enough to bring a pack to every operator. */
export const TURN_MS = 60_000
const MAX_TURNS = 10_000

const claimSchema = z.object({
  observatory: hash,
  feedId: hash,
  /** The feed's highest anchored sequence, as the observatory knows it. Each anchor thus begins a new turn. */
  after: z.int().min(0),
  from: z.int(),
  to: z.int(),
  value: z.string().max(32),
})
export type TurnClaim = z.infer<typeof claimSchema>

export const turnAnswerSchema = z.object({ operator: address, granted: z.boolean() })

const contradicts = (a: TurnClaim, b: TurnClaim): boolean => a.from === b.from && a.to === b.to && a.value !== b.value

/** @returns a function that says whether a claim is granted. A pack with a false value makes no honest one wait */
export function createTurnBook(clock: Pick<Clock, 'nowMs'>): (claim: TurnClaim) => boolean {
  let turns: { claim: TurnClaim; atMs: number }[] = []
  return claim => {
    const nowMs = clock.nowMs()
    turns = turns.filter(({ atMs }) => Math.abs(nowMs - atMs) < TURN_MS).slice(-MAX_TURNS)
    const held = turns.find(
      ({ claim: other }) => other.feedId === claim.feedId && other.after === claim.after && !contradicts(other, claim),
    )
    if (held) return held.claim.observatory === claim.observatory
    turns.push({ claim, atMs: nowMs })
    return true
  }
}

export function addTurnRoute(server: FastifyInstance, clock: Pick<Clock, 'nowMs'>, operator: Hex): void {
  const grant = createTurnBook(clock)
  server.post('/turns', async request => {
    const { data: claim } = claimSchema.safeParse(request.body)
    if (!claim) throw inputError('bad-message', `a claim has the fields ${Object.keys(claimSchema.shape).join(', ')}`)
    return { operator, granted: grant(claim) }
  })
}
