/** What is outside the insurer: the chain, the source of rain, and the phone companies. */
import { portOffsets } from '@nexus/deploy/apply/addresses'
import { servePawaPay } from '@nexus/practice/sandbox/pawapay'
import { serveSmsGateway } from '@nexus/practice/sandbox/sms-gateway'
import type { Address, Hex } from 'viem'
import type { Member } from '../../examples/maize/invent.ts'
import { openWorkplace } from '../more/support/installed-network.ts'
import { startPublishers } from '../support/publishers.ts'
import { openLists } from './lists.ts'
import { isStanding, readPublished, type Schedule, type Trouble } from './schedule.ts'
import { openCalendar } from './time.ts'

export interface Season {
  year: number
  poolId: Hex
  facility: Address
  /** Parts per million, by district, in the order of the offers. */
  premiums: Map<string, number>
}

/** Of four operators. */
const QUORUM = 3
const FIRST_DAY = '2027-01-05'
/** The endpoint is no archive node. At the full size, anvil needs 18 GB for the states of so many blocks. */
const STATE_BLOCKS = 256

export async function openWorld(schedule: Schedule) {
  const network = await openWorkplace(`${FIRST_DAY}T00:00:00Z`, { stateBlocks: STATE_BLOCKS })
  network.env['NEXUS_LOCAL_RATE_LIMIT'] = 'off'
  const calendar = openCalendar(network, FIRST_DAY)
  const pawapay = await servePawaPay('secret', 0, undefined, { clock: calendar.nowMs, balance: '0', fees: true })
  const gateway = await serveSmsGateway(network.file('phones'), 0)
  const servers: { close(): Promise<void> }[] = [pawapay, gateway]
  const source = { isDown: false, isRevised: false }

  async function startMirror() {
    const publishers = await startPublishers(Number.POSITIVE_INFINITY)
    servers.push(publishers)
    const mirror = { url: publishers.at('open-meteo'), isGone: false, liesAbout: '' }
    publishers.alter = (reply, { searchParams }) => {
      const isHonest = publishers.asked.pop()?.headers['x-honest'] !== undefined
      const [latitude, longitude] = ['latitude', 'longitude'].map(name => Number(searchParams.get(name)))
      const district = schedule.districts.find(one => one.latitude === latitude && one.longitude === longitude)
      if (mirror.isGone || !district) return { status: 404, body: 'Not Found' }
      if (source.isDown) return { status: 503, body: 'Service Unavailable' }
      const [body, today] = [JSON.parse(reply.body), calendar.today()]
      body.daily.precipitation_sum = body.daily.time.map((day: string) => {
        const tenths = readPublished(schedule, district.name, day, today, source.isRevised)
        const added = !isHonest && mirror.liesAbout === `${district.name} ${day}` ? 2_000 : 0
        return tenths === null ? null : (tenths + added) / 10
      })
      return { body: { ...body, latitude, longitude } }
    }
    return mirror
  }

  return {
    schedule,
    network,
    calendar,
    lists: openLists(() => network.read('manifest.json').publicStores, QUORUM),
    miner: network.miner,
    pawapay,
    source,
    startMirror,
    mirror: await startMirror(),
    gateway: gateway.url,
    bridge: `http://127.0.0.1:${network.port + portOffsets.payments}`,
    seasons: [] as Season[],
    /** Troubles of the data and of the provider's answers are there from the start. */
    struck: new Set<Trouble>(schedule.troubles.filter(isStanding)),
    withoutHeir: [] as Member[],
    /** The day's rate of each run, in the chain's order. */
    runRates: [] as number[],
    /** The first month that the officer has not closed. */
    openMonth: '',
    /** The commands that people had to type. */
    typed: [] as string[],
    /** For each round that paid: real seconds from the last reading to the last phone. */
    payoutSeconds: [] as number[],
    async close(): Promise<void> {
      await network.stop()
      await Promise.all(servers.map(one => one.close()))
    },
  }
}
export type World = Awaited<ReturnType<typeof openWorld>>
