import type { OpcuaNode } from './config.ts'
import type { Session } from './session.ts'
import { readingOf } from './value.ts'

export interface Point {
  /** Unix seconds. */
  at: number
  value: string | null
  isCode?: boolean | undefined
}

/** The start of the interval of a node in which a time lies. Each interval has one reading at most. */
export const intervalOf = ({ everySeconds }: OpcuaNode, at: number): number => at - (at % everySeconds)

/** The intervals of a node that have no reading. */
export interface Outage {
  node: OpcuaNode
  /** The last reading before them. */
  last: Point
  /** The start of the present interval, which is read live. */
  until: number
  /** Since when the server runs, if it says so. */
  startedAt: number | undefined
}

/**
 * Reads an outage from the server's history, in steps.
 * @returns a function that gives the readings from its last call to before `to`, or the status with which the server refuses
 */
export function followHistory(
  session: Pick<Session, 'history' | 'reachesBack'>,
  { node, last, until, startedAt = Infinity }: Outage,
): (to: number) => Promise<Point[] | string> {
  const { everySeconds } = node
  let next = intervalOf(node, last.at) + everySeconds
  let from = last.at
  let held: Point | undefined
  return async limit => {
    const to = Math.min(limit, until)
    if (to <= from) return []
    // a server that stores nothing, or has dropped old changes, must not look like a pump that never stopped
    if (node.history === 'changes' && from === last.at && (await session.reachesBack(node.node, last.at))) held = last
    const points: Point[] = []
    // A state holds until it changes, but only while the server was there to see a change: nobody knows when it stopped.
    const holdUntil = (at: number) => {
      for (; next < at; next += everySeconds)
        if (held && held.at >= startedAt) points.push({ at: next, value: held.value, isCode: held.isCode })
    }
    const refusal = await session.history(node.node, from, to, sample => {
      const at = Math.floor((sample.atMs ?? Number.NaN) / 1_000)
      if (!(at >= from && at < to)) return
      if (node.history === 'changes') {
        holdUntil(at)
        if (at >= (held?.at ?? at)) held = { at, ...readingOf(sample, node) }
      } else if (at >= next) {
        points.push({ at, ...readingOf(sample, node) })
        next = intervalOf(node, at) + everySeconds
      }
    })
    if (refusal !== undefined) return refusal
    if (node.history === 'changes') holdUntil(to)
    from = to
    return points
  }
}
