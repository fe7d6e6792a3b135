/** Before a season, the demo's people leave something for each role. */
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { coverIdOf } from '@nexus/cover/onchain/pools/read'
import { governanceOf } from '@nexus/governance/contracts'
import { readSeats } from '@nexus/governance/seats'
import { DAY, HOUR } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { endow } from '../commons/endow.ts'
import { encoded } from '../governance/deps.ts'
import { decide } from '../governance/dispute.ts'
import { institutions } from '../institutions.ts'
import { seats } from '../nvm.ts'
import { seconds, USD } from '../scenario.ts'
import { extras, players } from './cast.ts'
import { openPool } from './open-pool.ts'
import { collectGifts, openRound } from './open-round.ts'
import { DATASET, seasonRoles } from './protocol.ts'
import { type PlayDeps, writeSeason } from './season.ts'
import { rainUntil } from './weather.ts'

const YEAR = 365 * DAY
const CAPITAL_ASSETS = 20_000n * USD
const VALLEY = {
  place: 'Demo Valley (invented rain)',
  coordinates: { latitude: -0.3, longitude: 35.3 },
  station: `${DATASET}.csv`,
}
const MAIZE = { ...VALLEY, name: 'Maize drought cover', pays: '400 mm: 0 %, 250 mm: 100 %' }
const BEANS = { ...VALLEY, name: 'Bean drought cover', pays: '400 mm: 0 %, 150 mm: 100 %' }

/** Moves the clock by some hours. Later seasons take a week more if the seats' terms are renewed. */
export async function openSeason(deps: PlayDeps): Promise<void> {
  const begin = await prepareSeason(deps, 3 * HOUR)
  await begin()
}

/**
 * Opens the season's pools and its round.
 * @param leadSeconds until sales and gifts begin
 * @returns the step that moves the clock there, and makes the season playable
 */
export async function prepareSeason(deps: PlayDeps, leadSeconds: number): Promise<() => Promise<void>> {
  const { layout, rpc, clock } = deps
  const canDecide = await renewSeats(deps)
  const now = await clock.nowSeconds()
  const startsAt = Math.floor(now / HOUR) * HOUR + leadSeconds
  const year = new Date((now + 7 * DAY) * 1_000).getUTCFullYear() + 1
  await rainUntil(layout, now)
  await endow(rpc, [...seasonRoles.map(role => players[role]), extras.COOPERATIVE])
  const sale = { year, capitalAssets: CAPITAL_ASSETS }
  const onSale = await openPool(deps, MAIZE, { ...sale, startsAt })
  const poolId = await openPool(deps, BEANS, { ...sale, startsAt: seconds(`${year}-02-01`) })
  const round = await openRound(deps, startsAt)
  return async () => {
    await clock.moveTo(startsAt)
    await collectGifts(deps, round)
    const decisionId = canDecide ? await proposeListing(deps, onSale, `${MAIZE.name} ${year}`) : null
    await writeSeason(layout, { coverId: coverIdOf(onSale, 0), poolId, decisionId, round: round.address })
  }
}

/** Keeps the seats in office until the season's dispute could end. @returns false if it is too late for that */
async function renewSeats(deps: PlayDeps): Promise<boolean> {
  const held = await readSeats(deps)
  const now = await deps.clock.nowSeconds()
  const left = Math.min(...held.map(({ termEndsAt }) => termEndsAt)) - now
  if (left < 30 * DAY) return false
  if (left > 1.5 * YEAR) return true
  const calls = held.map(({ seatId, termEndsAt }) =>
    encoded(governanceOf(deps.manifest).nvm, {
      abi: nexusValidationModuleAbi,
      functionName: 'renewSeat',
      args: [seatId, termEndsAt + 2 * YEAR],
    }),
  )
  await decide(deps, institutions(deps), { why: 'The terms end soon', calls, aepIds: [] })
  return true
}

/** A listing needs four votes. It gets three. */
async function proposeListing(deps: PlayDeps, poolId: Hex, name: string): Promise<Hex> {
  const nvm = seats(deps.rpc, governanceOf(deps.manifest).nvm)
  const calls = await deps.shell.calls(`pool list-for-compensation ${poolId}`, { 'as-calls': true })
  const decision = await nvm.open(0, `Let the operators' bonds protect the buyers of ${name}`, calls)
  const yes: ['yes', string] = ['yes', 'Its price rests on the whole history of the gauge']
  await nvm.relay(decision, { 0: yes, 1: yes, 3: yes })
  return decision.id
}
