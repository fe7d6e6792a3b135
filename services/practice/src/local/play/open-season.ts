/** Before a season, the demo's people leave something for each role. */
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { coverIdOf } from '@nexus/cover/onchain/pools/read'
import { governanceOf } from '@nexus/governance/contracts'
import { readSeats } from '@nexus/governance/seats'
import { csvText } from '@nexus/kit/csv'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { type Address, getAddress, type Hex } from 'viem'
import { accounts } from '../accounts.ts'
import { endow } from '../commons/endow.ts'
import { amount, testToken } from '../faucet.ts'
import { encoded, HOUR } from '../governance/deps.ts'
import { decide } from '../governance/dispute.ts'
import { institutions } from '../institutions.ts'
import { slug } from '../layout.ts'
import { seconds, USD } from '../scenario.ts'
import type { Sent } from '../shell.ts'
import { ASSET } from '../suite.ts'
import { extras, players } from './cast.ts'
import { DATASET } from './protocol.ts'
import { type PlayDeps, writeSeason } from './season.ts'
import { rainUntil } from './weather.ts'

const YEAR = 365 * DAY
const CAPITAL_ASSETS = 20_000n * USD
const COMPLAINT_BOND_ASSETS = 500n * USD
const MATCHING_ASSETS = 1_000n * USD
/** Both covers pay on the same index: the rain from March to May, whose mean is 500 mm. */
const MAIZE = { name: 'Maize drought cover', pays: '400 mm: 0 %, 250 mm: 100 %' }
const BEANS = { name: 'Bean drought cover', pays: '400 mm: 0 %, 150 mm: 100 %' }
const PROJECTS = [
  { account: extras.TANKS, name: 'Rainwater tanks for the school' },
  { account: extras.SEED_BANK, name: 'A village seed bank' },
]

/** Moves the clock by some hours. Later seasons take a week more if the seats' terms are renewed. */
export async function openSeason(deps: PlayDeps): Promise<void> {
  const { layout, rpc, clock } = deps
  const canDecide = await renewSeats(deps)
  const now = await clock.nowSeconds()
  const startsAt = (Math.floor(now / HOUR) + 3) * HOUR
  const year = new Date((now + 7 * DAY) * 1_000).getUTCFullYear() + 1
  await rainUntil(layout, now)
  await endow(rpc, [...Object.values(players), ...Object.values(extras)])
  const onSale = await openPool(deps, MAIZE, year, startsAt)
  const poolId = await openPool(deps, BEANS, year, seconds(`${year}-02-01`))
  const round = await openRound(deps, startsAt)
  const decisionId = canDecide ? await proposeListing(deps, onSale, `${MAIZE.name} ${year}`) : null
  await writeSeason(layout, { coverId: coverIdOf(onSale, 0), poolId, decisionId, round })
}

/** Keeps the seats in office until the season's dispute could end. @returns false if it is too late for that */
async function renewSeats(deps: PlayDeps): Promise<boolean> {
  const seats = await readSeats(deps)
  const now = await deps.clock.nowSeconds()
  const left = Math.min(...seats.map(({ termEndsAt }) => termEndsAt)) - now
  if (left < 30 * DAY) return false
  if (left > 1.5 * YEAR) return true
  const calls = seats.map(({ seatId, termEndsAt }) =>
    encoded(governanceOf(deps.manifest).nvm, {
      abi: nexusValidationModuleAbi,
      functionName: 'renewSeat',
      args: [seatId, termEndsAt + 2 * YEAR],
    }),
  )
  await decide(deps, institutions(deps), { why: 'The terms end soon', calls, aepIds: [] })
  return true
}

/** The underwriter takes the technical price of `nexus cover pool`, and puts in the first capital. */
async function openPool(deps: PlayDeps, { name, pays }: typeof MAIZE, year: number, startsAt: number): Promise<Hex> {
  const { shell, layout } = deps
  const { underwriter } = accounts
  const design = shell.write(`play/${slug(name)}.json`, {
    name: `${name} ${year}`,
    place: 'Demo Valley (invented rain)',
    source: 'an invented rain gauge',
    station: `${DATASET}.csv`,
    season: '03-01..05-31',
    pays,
    limit: '200 USD',
    uncertainty: { value: '±5 %', source: 'invented, as the gauge is' },
    operatorsPercent: 2,
    pricing: {},
  })
  const out = shell.relative(layout.files('play', `${slug(name)}-${await deps.client.getBlockNumber()}.pool.json`))
  await shell.run(`cover pool ${design}`, {
    year,
    asset: ASSET,
    manager: underwriter.address,
    'starts-at': formatUtcSeconds(startsAt),
    'complaint-bond': amount(COMPLAINT_BOND_ASSETS),
    out,
  })
  await testToken(deps).mint(underwriter.address, CAPITAL_ASSETS + COMPLAINT_BOND_ASSETS)
  const { poolId } = (await shell.send<Sent<{ poolId: Hex }>>(underwriter, `pool create ${out}`)).effects
  await shell.send(underwriter, `pool deposit ${poolId}`, { amount: amount(CAPITAL_ASSETS) })
  return poolId
}

/** The city opens a round, and a neighbour gives to both projects. One donor draws no match, so the player's gift decides it. */
async function openRound(deps: PlayDeps, startsAt: number): Promise<Address> {
  const { shell, clock } = deps
  const { city, attester, reviewer } = accounts
  const token = testToken(deps)
  const { gate } = await shell.send<{ gate: Address }>(city, 'round gate', { attester: attester.address, threshold: 1 })
  const after = (days: number) => formatUtcSeconds(startsAt + days * DAY)
  const terms = shell.write('play/round.json', {
    version: 1,
    asset: ASSET,
    variant: 'linear',
    applyUntil: after(0),
    contributeFrom: after(0),
    contributeUntil: after(28),
    reviewUntil: after(35),
    payoutUntil: after(700),
    reviewer: reviewer.address,
    gate,
    metadataURI: `data:,${encodeURIComponent('Demo Valley prepares for drought')}`,
  })
  const { transactions } = await shell.send(city, `round open ${terms}`)
  const opened = transactions.flatMap(({ events }) => events).find(({ event }) => event === 'RoundOpened')
  const round = getAddress(`${opened?.args['round']}`)
  await token.mint(city.address, MATCHING_ASSETS)
  await shell.send(city, `round fund ${round} ${MATCHING_ASSETS}`)
  for (const { account, name } of PROJECTS) {
    const dossier = shell.write(`play/${slug(name)}.md`, name)
    await shell.send(account, `round apply ${round}`, { dossier, uri: `data:,${encodeURIComponent(name)}` })
    await shell.send(reviewer, `round accept ${round} ${account.address}`, { dossier, reason: 'It serves the valley' })
  }
  const residents = [extras.NEIGHBOUR, players.resident].map(({ address }, index) => [`${901 + index}`, address])
  const { attested } = await shell.send<{ attested: { attestation: Hex }[] }>(attester, `round attest ${gate}`, {
    list: shell.write('play/residents.csv', csvText([['person', 'account'], ...residents])),
  })
  await clock.moveTo(startsAt)
  await token.mint(extras.NEIGHBOUR.address, 50n * USD)
  await shell.send(extras.NEIGHBOUR, `round give ${round} 0=${25n * USD} 1=${25n * USD}`, {
    attestation: attested[0]?.attestation ?? '',
  })
  return round
}

/** A listing needs four votes. It gets three. */
async function proposeListing(deps: PlayDeps, poolId: Hex, name: string): Promise<Hex> {
  const nvm = institutions(deps)
  const calls = await deps.shell.calls(`pool guarantee ${poolId}`, { 'as-calls': true })
  const decision = await nvm.open(0, `Let the operators' bonds protect the buyers of ${name}`, calls)
  const yes: ['yes', string] = ['yes', 'Its price rests on the whole history of the gauge']
  await nvm.relay(decision, { 0: yes, 1: yes, 3: yes })
  return decision.id
}
