/** Takes turns with observatories that share nothing with this one but the relayers. */
import { canonicalBytes, type Hex } from '@nexus/kit/canonical'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import { jsonOf, type Transport } from '@nexus/runtime/http/transport'
import type { Clock } from '@nexus/runtime/service/clock'
import { TURN_MS, type TurnClaim, turnAnswerSchema } from '../relayer/turns.ts'
import type { Job } from './config.ts'

const TIMEOUT_MS = 5_000
/** After so many lost turns without an anchor it seals anyway, so that no relayer or observatory can stop a feed. */
const MAX_LOST_TURNS = 2

export interface TurnClaims {
  /** Whether another observatory has the turn of this feed. */
  waits(feedId: Hex): boolean
  /** @returns whether this observatory may seal the job's pack now */
  claim(job: Job, value: string): Promise<boolean>
}

interface TurnClaimsDeps {
  clock: Pick<Clock, 'nowMs'>
  transport: Pick<Transport, 'request'>
  registry: Pick<Registry, 'anchorsWithin'>
  relayers: readonly string[]
  /** Identifies it, also after a restart. */
  observatory: Hex
  /** Resolves when the relayers that start together with it can answer. */
  awaitStart?(): Promise<unknown>
}

export function createTurnClaims(deps: TurnClaimsDeps): TurnClaims {
  const { clock, transport, registry, relayers, observatory } = deps
  const losses = new Map<Hex, { after: number; atMs: number; count: number }>()
  /** When each relayer last let a claim time out. One that hangs must not add its timeout to every pack. */
  const hungAtMs = new Map<string, number>()
  const highestSequence = (feedId: Hex) =>
    registry.anchorsWithin(feedId, 0, Number.MAX_SAFE_INTEGER).reduce((max, one) => Math.max(max, one.sequence), 0)

  function findLoss(feedId: Hex) {
    const loss = losses.get(feedId)
    return loss && loss.after === highestSequence(feedId) ? loss : undefined
  }

  /** A relayer that is down, or of an earlier release, gives no answer. */
  async function ask(relayer: string, claim: TurnClaim) {
    const askedAtMs = clock.nowMs()
    const answer = await transport
      .request({
        method: 'POST',
        url: `${relayer}/turns`,
        body: canonicalBytes(claim),
        contentType: 'application/json',
        timeoutMs: TIMEOUT_MS,
        mostBytes: 4_096,
      })
      .catch(() => undefined)
    if (!answer && clock.nowMs() - askedAtMs > TIMEOUT_MS / 2) hungAtMs.set(relayer, askedAtMs)
    return turnAnswerSchema.safeParse(answer && jsonOf(answer)).data ?? []
  }

  /** If all of them hung, the fault was here. */
  function listResponsive(): readonly string[] {
    const responsive = relayers.filter(one => Math.abs(clock.nowMs() - (hungAtMs.get(one) ?? -Infinity)) >= TURN_MS)
    return responsive.length > 0 ? responsive : relayers
  }

  return {
    waits(feedId) {
      const loss = findLoss(feedId)
      return loss !== undefined && Math.abs(clock.nowMs() - loss.atMs) < TURN_MS
    },
    async claim({ feedId, window }, value) {
      await deps.awaitStart?.()
      const after = highestSequence(feedId)
      const claim = { observatory, feedId, after, from: window.from, to: window.to, value }
      const answers = (await Promise.all(listResponsive().map(relayer => ask(relayer, claim)))).flat()
      // Claims reach the relayers in different orders, so one of them decides for all.
      const [deciding] = answers.sort((a, b) => (a.operator < b.operator ? -1 : 1))
      const count = findLoss(feedId)?.count ?? 0
      if (!deciding || deciding.granted || count >= MAX_LOST_TURNS) {
        losses.delete(feedId)
        return true
      }
      losses.set(feedId, { after, atMs: clock.nowMs(), count: count + 1 })
      return false
    },
  }
}
