import { listDecisions } from '@nexus/governance/decisions'
import type { DecodedCall } from '@nexus/governance/decode'
import { isOpenDecision } from '@nexus/governance/nvm/effects'
import { readOpenProposals } from '@nexus/governance/rail/open-proposals'
import { readContent } from '@nexus/governance/rail/read'
import { readEach } from '@nexus/governance/read-each'
import type { Suite } from '../chain/open.ts'
import { titlesOf } from '../rail/titles.ts'
import { useRailWords } from '../rail/words.ts'
import { Links } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'

interface Item {
  href: string
  /** Null if it cannot be read. */
  calls: readonly DecodedCall[] | null
  /** Null: the NVM. */
  rail: string | null
}

/** Decisions that can still be voted on, stopped or carried out, by the NVM and by the members of rails. */
async function readOpen(suite: Suite): Promise<Item[]> {
  const [listed, proposals] = await Promise.all([
    suite.manifest.governance ? listDecisions(suite) : [],
    readOpenProposals(suite),
  ])
  const { read, unread } = await readEach(listed, one => one.read())
  const open = read.filter(({ state }) => isOpenDecision(state)).toReversed()
  return [
    ...unread.map(({ id }) => ({ href: `#/decision/${id}`, calls: null, rail: null })),
    ...open.map(({ id, calls }) => ({ href: `#/decision/${id}`, calls, rail: null })),
    ...(await Promise.all(
      proposals.map(async ({ rail, created }) => ({
        href: `#/proposal/${rail.id}/${created.proposalId}`,
        calls: await readContent(suite, rail, created).then(
          ({ calls }) => calls,
          () => null,
        ),
        rail: rail.name,
      })),
    )),
  ]
}

export function OpenDecisions() {
  const words = useRailWords()
  const { say } = words
  const { data, pending } = useLive('open decisions', readOpen)
  if (!data) return pending
  const links = data.map(({ href, calls, rail }) => ({
    href,
    main: calls ? (titlesOf(words, calls)[0] ?? say('act.nothing')) : say('decision.unreadable'),
    side: rail ?? 'NVM',
  }))
  return <Links links={links} none={say('home.no-decisions')} />
}
