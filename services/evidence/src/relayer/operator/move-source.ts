/** An operator follows a publisher to a new address in two steps: it gives public notice, and adopts the address a week later. */
import { inputError, NexusError, verificationError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { isLoginParameter } from '@nexus/kit/url-keys'
import { chooseAccess, firstAddress, movedAccess } from '../../packs/addresses.ts'
import type { Catalogue } from '../../packs/catalogue.ts'
import { comparePast, type PastComparison, readPast } from '../../packs/compare-past.ts'
import { listDatasets } from '../../packs/feed-sources.ts'
import type { HttpAccess, SourceAccess } from '../../packs/fetch.ts'
import type { Move } from '../../packs/http-access.ts'
import type { Sources } from '../../packs/sources-config.ts'
import type { Scope } from '../../scope/scope.ts'

export const NOTICE_SECONDS = 7 * DAY
/** Fewer values can agree by chance. */
const MIN_VALUES = 5
const SHOWN_DIFFERENCES = 5

export interface MoveDeps {
  catalogue: Catalogue
  sources: Sources
  /** The chain's time, in unix seconds. */
  now: number
  /** Reads the operator's signed scope as strangers get it. */
  readPublicScope(): Promise<Scope | undefined>
}

export interface MoveRequest {
  /** The feed of a sold cover. Its parser reads both addresses. */
  feed: FeedSpec
  dataset: string
  to: string
  /** A saved answer of the first address. It counts only if that address cannot be read. */
  pastFile?: string | undefined
}

export interface PlannedMove {
  state: 'announced' | 'waiting' | 'adopted'
  move: Move
  comparison: PastComparison
  /** All moves of the dataset, for its entry in `sources`. */
  moves: Move[]
}

/** Both steps compare the past. @throws NexusError `not-listed`, `history-differs`, `history-not-compared`, `notice-not-public` */
export async function planMove(deps: MoveDeps, request: MoveRequest): Promise<PlannedMove> {
  const { catalogue, now } = deps
  const { feed, dataset, to } = request
  const { access, from } = findFirst(deps.sources, request)
  const read = (at: SourceAccess) => readPast({ catalogue, feed, dataset, now }, at)
  const { past, isSavedCopy } = await readFirstPast(read, access, request)
  const comparison = comparePast(past, await read(movedAccess(access, from, to)))
  requireSamePast(comparison, from, to)

  const { moves = [] } = access
  const announced = moves.find(one => one.from === from && one.to === to)
  const fresh = { from, to, noticeAt: now, equalValues: comparison.count, isSavedCopy }
  if (!announced) return { state: 'announced', move: fresh, comparison, moves: [...moves, fresh] }
  const unchanged = { move: announced, comparison, moves: [...moves] }
  if (announced.adoptedAt !== undefined) return { state: 'adopted', ...unchanged }
  await requirePublic(deps, dataset, announced)
  if (now < announced.noticeAt + NOTICE_SECONDS) return { state: 'waiting', ...unchanged }
  const move = { ...fresh, noticeAt: announced.noticeAt, adoptedAt: now }
  return { state: 'adopted', move, comparison, moves: [...moves.filter(one => one.from !== from), move] }
}

function findFirst(sources: Sources, { feed, dataset, to }: MoveRequest) {
  const source = listDatasets(feed).find(one => one.dataset === dataset)
  if (!source) throw inputError('not-listed', `this feed does not read "${dataset}": name the feed of a cover on it`)
  const listed = Object.hasOwn(sources, dataset) ? sources[dataset] : undefined
  const access = listed?.kind === 'http' && chooseAccess(listed, { ...feed, source: { ...feed.source, ...source } })
  const from = access && firstAddress(access)
  if (!access || !from)
    throw inputError('not-listed', `"sources" has no address for "${dataset}": allow its first address before it moves`)
  if (from === to) throw inputError('usage', `${to} is the first address of "${dataset}": give the new one`)
  const { username, password, search, searchParams } = new URL(to)
  if (username || password || [...searchParams.keys()].some(isLoginParameter))
    throw inputError('usage', 'the new address becomes public: give it without a login')
  if (search && source.options['address'] !== undefined)
    throw inputError('usage', `the terms have the query of "${dataset}": give the new address without one`)
  return { access, from }
}

async function readFirstPast(
  read: (at: SourceAccess) => ReturnType<typeof readPast>,
  access: HttpAccess,
  { pastFile }: MoveRequest,
) {
  try {
    return { past: await read({ ...access, moves: [] }), isSavedCopy: false }
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    if (pastFile === undefined)
      throw inputError(
        'history-not-compared',
        `the first address cannot be read: ${error.message}. Give a saved copy with --past FILE, such as the input of its last evidence pack, or the history that was priced`,
      )
    return { past: await read({ kind: 'pinned', path: pastFile, url: pastFile, licence: 'none' }), isSavedCopy: true }
  }
}

function requireSamePast({ count, differences }: PastComparison, from: string, to: string): void {
  if (count < MIN_VALUES)
    throw inputError(
      'history-not-compared',
      `the past of ${from} has ${count} values, and a comparison needs ${MIN_VALUES}`,
    )
  if (differences.length === 0) return
  const latest = differences
    .slice(-SHOWN_DIFFERENCES)
    .map(({ time, first, moved }) => `${time} was ${first}, and is ${moved ?? 'missing'}`)
  throw verificationError(
    'history-differs',
    `${to} differs from ${from} in ${differences.length} of ${count} past values, so it can serve new pools only: ${latest.join('; ')}`,
  )
}

async function requirePublic({ readPublicScope }: MoveDeps, dataset: string, { to, noticeAt }: Move): Promise<void> {
  const { moves = [] } = (await readPublicScope()) ?? {}
  if (moves.some(one => one.dataset === dataset && one.to === to && one.noticeAt === noticeAt)) return
  throw inputError(
    'notice-not-public',
    `your public store does not show the notice of ${formatUtcSeconds(noticeAt)}: restart the relayer, and check "publish" in its configuration`,
  )
}
