import { seatsOf } from '@nexus/governance/nvm/own-seat'
import { readSeats } from '@nexus/governance/seats'
import type { Address } from 'viem'
import { Card } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import * as formats from '../words/formats.ts'
import { useMineWords } from './words.ts'

/** The seat for which the account votes, if any. */
export function OwnSeat({ account }: { account: Address }) {
  const { say, locale } = useMineWords()
  const { data, pending } = useLive(`seats of ${account}`, async suite => seatsOf(await readSeats(suite), account))
  if (!data) return pending
  return data.map(({ seatId, lapsed, termEndsAt }) => (
    <Card key={seatId} href="#/decisions" title={say('own.seat')}>
      <p>{say(lapsed ? 'own.seat-lapsed' : 'own.seat-until', { time: formats.moment(locale, termEndsAt) })}</p>
    </Card>
  ))
}
