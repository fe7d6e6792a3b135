/** What is outside the insurer: the chain, the source of rain, and the phone companies. */
import { servePawaPay } from '@nexus/practice/sandbox/pawapay'
import { serveSmsGateway } from '@nexus/practice/sandbox/sms-gateway'
import { freePorts } from '@nexus/runtime/ports'
import type { Address, Hex } from 'viem'
import { openWorkplace } from '../../more/support/installed-network.ts'
import { startPublishers } from '../../support/publishers.ts'
import { readPublished, type Schedule, type Trouble } from './schedule.ts'

export interface Season {
  year: number
  poolId: Hex
  facility: Address
  /** Parts per million, by district, in the order of the offers. */
  premiums: Map<string, number>
}

export async function openWorld(schedule: Schedule) {
  const network = await openWorkplace('2027-01-05T00:00:00Z')
  const publishers = await startPublishers(Number.POSITIVE_INFINITY)
  const pawapay = await servePawaPay('secret')
  const gateway = await serveSmsGateway(network.file('phones'), 0)
  const seasons: Season[] = []
  const [bridgePort] = await freePorts(1)
  const world = {
    schedule,
    network,
    pawapay,
    gateway,
    seasons,
    struck: new Set<Trouble>(),
    today: '2027-01-05',
    isSourceDown: false,
    mirror: publishers.at('open-meteo'),
    bridge: `http://127.0.0.1:${bridgePort}`,
    async moveTo(day: string): Promise<void> {
      world.today = day
      await network.moveTo(day)
    },
    async close(): Promise<void> {
      await network.stop()
      await Promise.all([publishers.close(), pawapay.close(), gateway.close()])
    },
  }
  publishers.alter = (reply, { searchParams }) => {
    const [latitude, longitude] = ['latitude', 'longitude'].map(name => Number(searchParams.get(name)))
    const district = schedule.districts.find(one => one.latitude === latitude && one.longitude === longitude)
    if (world.isSourceDown || !district) return { status: 503, body: 'Service Unavailable' }
    const body = JSON.parse(reply.body)
    body.daily.precipitation_sum = body.daily.time.map((day: string) => {
      const tenths = readPublished(schedule, district.name, day, world.today)
      return tenths === null ? null : tenths / 10
    })
    return { body: { ...body, latitude, longitude } }
  }
  return world
}
export type World = Awaited<ReturnType<typeof openWorld>>
