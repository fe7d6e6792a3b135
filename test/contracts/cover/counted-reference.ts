/**
 * The payout of a cover of one window, computed from the whole history of its evidence, by trying: every way in which open packs can
 * end, with and without one more pack. It shares nothing with the contracts but the rule, as it is written in the docs.
 */
export interface PackStory {
  anchoredAt: number
  value: bigint
  /** The cover accepts its level and flags. */
  accepted: boolean
  disputedAt?: number
  ruling?: { at: number; upheld: boolean }
}

export interface Story {
  publishedAt: number
  deadline: number
  challengeSeconds: number
  disputeSeconds: number
  /** Of the registry, `until` exclusive. */
  pauses: { from: number; until: number }[]
  packs: PackStory[]
}

const REOPEN_SECONDS = 14 * 86_400

type State = 'open' | 'good' | 'void'

/** When a pack is final without a ruling of its own. Disputes hold all open packs, until the last timeout or the last ruling. */
function openUntil({ packs, challengeSeconds, disputeSeconds }: Story, pack: PackStory): number {
  const changes = packs
    .flatMap(({ disputedAt, ruling }) => [
      ...(disputedAt === undefined ? [] : [{ at: disputedAt, isDispute: true }]),
      ...(ruling ? [{ at: ruling.at, isDispute: false }] : []),
    ])
    .sort((a, b) => a.at - b.at)
  let [until, heldUntil, unruled] = [pack.anchoredAt + challengeSeconds, 0, 0]
  for (const { at, isDispute } of changes) {
    if (at >= until) break
    unruled = (at < heldUntil ? unruled : 0) + (isDispute ? 1 : -1)
    if (isDispute) heldUntil = at + disputeSeconds
    else if (unruled === 0) heldUntil = at
    const isDisputed = pack.disputedAt !== undefined && pack.disputedAt <= at
    until = isDisputed ? heldUntil : Math.max(heldUntil, pack.anchoredAt) + challengeSeconds
  }
  return until
}

function stateAt(story: Story, pack: PackStory, now: number): State {
  if (pack.ruling && pack.ruling.at <= now) return pack.ruling.upheld ? 'good' : 'void'
  return now < openUntil(story, pack) ? 'open' : 'good'
}

/** Seconds between two times, without those of pauses. */
function runningSeconds({ pauses }: Story, start: number, end: number): number {
  const paused = pauses.map(({ from, until }) => Math.max(0, Math.min(end, until) - Math.max(start, from)))
  return end - start - paused.reduce((sum, seconds) => sum + seconds, 0)
}

/** The rule, word for word, once all is known: the pack that counts. */
function countedOf(story: Story, packs: readonly PackStory[], isVoid: ReadonlySet<PackStory>): PackStory | undefined {
  const ageOf = (pack: PackStory) => runningSeconds(story, story.publishedAt, pack.anchoredAt)
  const accepted = packs.filter(pack => pack.accepted)
  let deadline = story.deadline - story.publishedAt
  for (const first of accepted) {
    if (ageOf(first) >= deadline) return undefined
    if (!isVoid.has(first))
      return accepted.findLast(pack => !isVoid.has(pack) && ageOf(pack) < ageOf(first) + story.challengeSeconds)
    // only a dispute voids a pack of these stories
    deadline = Math.max(deadline, ageOf(first) + REOPEN_SECONDS) + story.challengeSeconds + story.disputeSeconds
  }
  return undefined
}

function subsetsOf<T>(items: readonly T[]): T[][] {
  const sets: T[][] = [[]]
  for (const item of items) sets.push(...sets.map(set => [...set, item]))
  return sets
}

/** The pack that counts, `none` when the cover lapses, or `undecided` while anything can still change it. */
export function answerAt(story: Story, now: number): PackStory | 'none' | 'undecided' {
  const known = story.packs.filter(pack => pack.anchoredAt <= now)
  const isVoid = known.filter(pack => stateAt(story, pack, now) === 'void')
  const open = known.filter(pack => stateAt(story, pack, now) === 'open')
  const another: PackStory = { anchoredAt: now, value: -1n, accepted: true }
  const answers = new Set<PackStory | undefined>()
  for (const ended of subsetsOf(open)) {
    for (const packs of [known, [...known, another]]) {
      answers.add(countedOf(story, packs, new Set([...isVoid, ...ended])))
    }
  }
  if (answers.size > 1) return 'undecided'
  const [answer] = answers
  return answer ?? 'none'
}
