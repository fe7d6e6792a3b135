import { payOutCall } from '@nexus/cover/legacy/pool/calls'
import type { PoolView } from '@nexus/cover/legacy/pool/read'
import { useSuite } from '../../chain/suite.tsx'
import { Card } from '../../ui/layout.tsx'
import { sentenceOf } from '../../wallet/messages.ts'
import { Sending } from '../../wallet/sending.tsx'
import { sentBefore } from '../../wallet/sent.ts'
import { useMoneyWords } from '../../words/money/texts.ts'

/** Anybody ends a season that is over: until then its capital stays where it is. */
export function EndSeason({ pool, changed }: { pool: PoolView; changed: () => void }) {
  const { say } = useMoneyWords()
  const suite = useSuite()
  const name = `end-season.${pool.address}`
  const isOver = pool.kind === 'seasons' && pool.phase !== 'open' && pool.now >= pool.paysOutAt
  if (!isOver && !sentBefore(suite, name)) return null // what was just sent stays, with its result
  return (
    <Card title={say('pool.end')}>
      {isOver && <p>{say('pool.end-text')}</p>}
      <Sending
        name={name}
        plan={async () => [{ ...payOutCall(pool.address), sentence: sentenceOf('endSeason') }]}
        result={say('pool.ended')}
        changed={changed}
      />
    </Card>
  )
}
