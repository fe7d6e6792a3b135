import { dataText } from '@nexus/governance/published-text'
import { Links } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { newestRounds } from './newest.ts'
import { phaseText } from './phase.ts'
import { useRoundWords } from './words.ts'

export function RoundsPage() {
  const words = useRoundWords()
  const { data, pending } = useLive('rounds', async suite => (suite.manifest.funding ? newestRounds(suite) : []))
  if (!data) return pending
  const links = data.map(round => ({
    href: `#/round/${round.address}`,
    main: <bdi>{dataText(round.terms.metadataURI) || words.say('round.unnamed')}</bdi>,
    about: phaseText(words, round),
  }))
  return (
    <>
      <h1>{words.say('home.rounds')}</h1>
      <Links links={links} none={words.say('home.no-rounds')} />
    </>
  )
}
