import type { Conduct } from '@nexus/staking/committee/conduct'
import type { Address } from 'viem'
import { Badge } from '../ui/badge.tsx'
import { Bar } from '../ui/bar.tsx'
import { Card } from '../ui/layout.tsx'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import * as formats from '../words/formats.ts'
import { readOperators } from './read.ts'
import { useOperatorWords } from './words.ts'
import './operators.css'
import { DAY } from '@nexus/kit/time'

/** The good part of the record is green, the bad part red, and the part in dispute orange. The words below say the same. */
export function ConductBar({ conduct }: { conduct: Conduct | undefined }) {
  const { say } = useOperatorWords()
  if (!conduct?.all) return <small>{say('record.none')}</small>
  const { good, all, signed, missed, signedFalse, refusedFalse, signedDisputed, otherFaults } = conduct
  const standing = say('record.signed', { signed, all: signed + missed })
  return (
    <div className="conduct">
      <Bar
        label={say('record.good', { good, all })}
        max={all}
        segments={[
          { value: good, tone: 'good' },
          { value: signedDisputed, tone: 'warm' },
          { value: signedFalse + otherFaults, tone: 'bad' },
        ]}
      />
      {signedFalse > 0 && <Badge tone="bad">{say('record.false', { count: signedFalse })}</Badge>}{' '}
      {otherFaults > 0 && <Badge tone="bad">{say('record.faults', { count: otherFaults })}</Badge>}{' '}
      {signedDisputed > 0 && <Badge tone="warm">{say('record.disputed', { count: signedDisputed })}</Badge>}{' '}
      {refusedFalse > 0 && <Badge tone="good">{say('record.refused', { count: refusedFalse })}</Badge>}{' '}
      {signed + missed > 0 && <small key={standing}>{standing}</small>}
    </div>
  )
}

/** For an operator's own page. It shows nothing for an account that never was in office. */
export function RecordCard({ operator }: { operator: Address }) {
  const { say, locale } = useOperatorWords()
  const { data, pending } = useLive('operators', readOperators)
  if (!data) return pending
  const record = data.operators.find(({ address }) => address.toLowerCase() === operator.toLowerCase())?.record
  if (!record) return null
  const count = (value: number) => formats.number(locale, `${value}`)
  const days = Math.floor(record.servedSeconds / DAY)
  return (
    <Card title={say('record.title')}>
      <ConductBar conduct={record.conduct} />
      <Facts
        isAmounts
        rows={[
          [say('operators.served'), say('operators.served-days', { days, day: formats.day(locale, record.since) })],
          [say('operators.missed'), count(record.missed)],
          [say('operators.taken-over'), count(record.takenOver)],
          [say('operators.disputed'), count(record.disputed)],
          [say('operators.voided'), count(record.conduct.signedFalse)],
          record.slashedBonds > 0 && [say('operators.slashed'), count(record.slashedBonds)],
        ]}
      />
    </Card>
  )
}
