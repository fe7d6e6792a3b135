import type { Address, Hex } from 'viem'
import type { Member } from '../../../examples/maize/invent.ts'
import { startPublishers } from '../../support/publishers.ts'
import { openLists } from '../engine/lists.ts'
import { openWorld } from '../engine/world.ts'
import { isStanding, readPublished, type Schedule } from './schedule.ts'

export interface Season {
  year: number
  /** Of its contracts. */
  generation: number
  poolId: Hex
  facility: Address
  /** Parts per million, by district, in the order of the offers. */
  premiums: Map<string, number>
}

/** Of four operators. */
const QUORUM = 3

export async function openMaizeWorld(schedule: Schedule, env: NodeJS.ProcessEnv = {}) {
  const world = await openWorld(schedule, env)
  const { network, calendar, servers } = world
  // Troubles of the data and of the provider's answers are there from the start.
  for (const trouble of schedule.troubles.filter(isStanding)) world.struck.add(trouble)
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

  return Object.assign(world, {
    lists: openLists(() => network.read('manifest.json').publicStores, QUORUM),
    source,
    startMirror,
    mirror: await startMirror(),
    /** For each generation of contracts, the port from which its services count theirs. */
    ports: [world.port],
    seasons: [] as Season[],
    withoutHeir: [] as Member[],
    /** The day's rate of each run, in the chain's order. */
    runRates: [] as number[],
    /** For each generation, the first month that the officer has not closed. */
    openMonths: [] as string[],
  })
}
export type World = Awaited<ReturnType<typeof openMaizeWorld>>
