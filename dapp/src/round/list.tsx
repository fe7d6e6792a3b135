import { dataText } from '@nexus/governance/published-text'
import { Card, Empty, Grid, Page } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { newestRounds } from './newest.ts'
import { phaseText } from './phase.ts'
import { useRoundWords } from './words.ts'

export function RoundsPage() {
  const words = useRoundWords()
  const { data, pending } = useLive('rounds', async suite => (suite.manifest.funding ? newestRounds(suite) : []))
  if (!data) return pending
  return (
    <Page title={words.say('home.rounds')} lead={words.say('rounds.lead')}>
      {data.length === 0 && <Empty>{words.say('home.no-rounds')}</Empty>}
      <Grid>
        {data.map(round => (
          <Card
            key={round.address}
            href={`#/round/${round.address}`}
            title={<bdi>{dataText(round.terms.metadataURI) || words.say('round.unnamed')}</bdi>}
          >
            <p>{phaseText(words, round)}</p>
          </Card>
        ))}
      </Grid>
    </Page>
  )
}
