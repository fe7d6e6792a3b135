import { printable } from '@nexus/kit/printable'
import { dataText } from '@nexus/kit/published-text'
import { Listing, SearchField } from '../lists/listing.tsx'
import { useListing, useSearch } from '../lists/use-listing.ts'
import { Avatar } from '../ui/avatar.tsx'
import { Page } from '../ui/layout.tsx'
import { TimeLeft } from '../ui/time-left.tsx'
import { Art } from './art.tsx'
import { phaseText } from './phase.ts'
import { PhaseBadge } from './phases.tsx'
import { useRoundWords } from './words.ts'
import './round.css'

export function RoundsPage() {
  const words = useRoundWords()
  const [search, setSearch] = useSearch()
  return (
    <Page
      title={words.say('home.rounds')}
      lead={words.say('rounds.lead')}
      actions={
        <a className="button" href="#/round/new">
          {words.say('new.title')}
        </a>
      }
    >
      <SearchField label={words.say('rounds.search')} search={search} changed={setSearch} />
      <RoundCards search={search} />
    </Page>
  )
}

export function RoundCards({ search }: { search: string }) {
  const words = useRoundWords()
  const list = useListing('rounds', { search, orderBy: 'newest' }, (directory, query) => directory.rounds(query))
  return (
    <Listing list={list} route="round" none={words.say('home.no-rounds')}>
      {rounds => (
        <ul className="projects">
          {rounds.map(round => (
            <li key={round.address} className="card card-link project">
              <Art address={round.address} />
              <Avatar address={round.address} />
              <div className="card-head">
                <h2>
                  <a href={`#/round/${round.address}`}>
                    <bdi>{printable(dataText(round.terms.metadataURI) || words.say('round.unnamed'))}</bdi>
                  </a>
                </h2>
              </div>
              <p className="excerpt">{phaseText(words, round)}</p>
              <p>
                <PhaseBadge round={round} />{' '}
                {round.phase === 'contribution' && (
                  <TimeLeft until={round.terms.contributeUntil} now={round.timestamp} />
                )}
              </p>
            </li>
          ))}
        </ul>
      )}
    </Listing>
  )
}
