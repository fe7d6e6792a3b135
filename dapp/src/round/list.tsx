import { dataText } from '@nexus/governance/published-text'
import { useSuite } from '../chain/suite.tsx'
import { Pending } from '../ui/pending.tsx'
import { useRead } from '../ui/read.ts'
import { newestRounds } from './newest.ts'
import { phaseText } from './phase.ts'
import { useRoundWords } from './words.ts'

const READ_EVERY_MS = 60_000

export function RoundsPage() {
  const words = useRoundWords()
  const suite = useSuite()
  const read = async () => (suite.manifest.funding ? newestRounds(suite) : [])
  const { data, error, again } = useRead('rounds', read, READ_EVERY_MS)
  if (!data) return <Pending error={error} retry={again} />
  return (
    <>
      <h1>{words.say('rounds.title')}</h1>
      {data.length === 0 && <p>{words.say('home.no-rounds')}</p>}
      <ul className="list">
        {data.map(round => (
          <li key={round.address}>
            <a href={`#/round/${round.address}`}>
              <strong dir="auto">{dataText(round.terms.metadataURI) || words.say('round.unnamed')}</strong>
              <span className="about">{phaseText(words, round)}</span>
            </a>
          </li>
        ))}
      </ul>
    </>
  )
}
