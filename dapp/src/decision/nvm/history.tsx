import type { DecisionRow } from '@nexus/lib/directory/types'
import { Listing } from '../../lists/listing.tsx'
import { useListing } from '../../lists/use-listing.ts'
import { titleOf } from '../../rail/titles.ts'
import { useRailWords } from '../../rail/words.ts'
import { Card, Split } from '../../ui/layout.tsx'
import { Links } from '../../ui/lists.tsx'
import * as formats from '../../words/formats.ts'
import { DecisionEvents } from '../events.tsx'
import { StateBadge } from '../tally.tsx'
import { useNvmWords } from './words.ts'

const MAX_EVENTS = 10

export function HistoryTab() {
  const words = useRailWords()
  const { say } = useNvmWords()
  const past = useListing('past decisions', { orderBy: 'newest' }, (directory, query) =>
    directory.decisions({ ...query, isOpen: false }),
  )
  const titles = new Map(past.page?.rows.map(({ id, calls }) => [id, titleOf(words, calls)]))
  return (
    <Split aside={<DecisionEvents max={MAX_EVENTS} titles={titles} />}>
      <Card title={words.say('board.past')}>
        <Listing list={past} route="decision" none={say('history.none')}>
          {rows => <PastDecisions past={rows} />}
        </Listing>
      </Card>
    </Split>
  )
}

function PastDecisions({ past }: { past: readonly DecisionRow[] }) {
  const words = useRailWords()
  const { say, locale } = words
  const links = past.map(({ id, calls, state, openedAt, tally }) => ({
    href: `#/decision/${id}`,
    main: titleOf(words, calls),
    side: <StateBadge state={state} />,
    about: `${formats.day(locale, openedAt)} · ${say('board.result', { yes: tally.yes.length, vetoes: tally.veto.length })}`,
  }))
  return <Links links={links} />
}
