import type { Metric } from '@nexus/evidence/stations/signed/reading'
import { inputError } from '@nexus/kit/errors'
import type { FastifyInstance } from '@nexus/runtime/http/server'
import type { DeviceConfig } from '../config.ts'
import type { Spool, StoredReading } from '../spool.ts'
import { createAnswer, type Entity, type List, listOf } from './answer.ts'
import {
  datastreamOf,
  featureOf,
  historyOf,
  isMetric,
  isPlaced,
  locationOf,
  observationOf,
  type PlacedDevice,
  propertyOf,
  sensorOf,
  thingOf,
} from './entities.ts'
import { isNotSupported } from './errors.ts'
import type { Options } from './query.ts'

interface Deps {
  devices: readonly DeviceConfig[]
  spool: Spool
}

const VERSION = '/v1.1'
/** So that a question about all stations stays quick. */
const MAX_MERGED = 100_000
const CONFORMANCE = 'http://www.opengis.net/spec/iot_sensing/1.1/req/datamodel'

/** Reads what is stored, as OGC 15-078r6 (SensorThings 1.1) defines. */
export function addSensorThings(server: FastifyInstance, deps: Deps): void {
  server.get<{ Querystring: Record<string, string> }>(`${VERSION}*`, async (request, reply) => {
    const base = `${request.protocol}://${request.host}${VERSION}`
    const [, path = ''] = /^\/v1\.1\/?([^?]*)/.exec(request.url) ?? []
    try {
      const found = answer(deps, base, decodeURIComponent(path), request.query)
      return found ?? reply.code(404).send({ code: 'not-found', message: `there is no ${path}`, details: {} })
    } catch (error) {
      if (!isNotSupported(error)) throw error
      return reply.code(501).send({ code: 'not-supported', message: (error as Error).message, details: {} })
    }
  })
}

function answer(deps: Deps, base: string, path: string, options: Options): unknown {
  const [, set = '', id, related] = /^(\w*)(?:\('([\w.:-]+)'\))?(?:\/(\w+))?\/?$/.exec(path) ?? []
  const { entityOf, pageOf } = createAnswer()
  const graph = graphOf(deps, base)
  if (set === '') return rootOf(base, graph.sets)
  if (id === undefined) {
    const list = related === undefined && Object.hasOwn(graph.sets, set) && graph.sets[set]
    return list ? pageOf(list, options) : undefined
  }
  const entity = graph.find(set, id)
  if (entity === undefined || related === undefined) return entity && entityOf(entity, options)
  const { one = {}, many = {} } = entity
  const [single, list] = [Object.hasOwn(one, related) && one[related], Object.hasOwn(many, related) && many[related]]
  if (single) return entityOf(single(), options)
  return list ? pageOf(list, options) : undefined
}

/** The eight kinds of entities of the standard, and how they are related. */
function graphOf({ devices, spool }: Deps, base: string) {
  const list = (set: string, id: string, name: string, all: () => readonly Entity[]) => ({
    [name]: listOf(`${base}/${set}('${id}')/${name}`, all),
  })
  const thing = (device: DeviceConfig): Entity => ({
    properties: thingOf(base, device),
    many: {
      ...list('Things', device.name, 'Datastreams', () => datastreamsOf(device)),
      ...list('Things', device.name, 'Locations', () => [device].filter(isPlaced).map(location)),
      ...list('Things', device.name, 'HistoricalLocations', () => [device].filter(isPlaced).map(history)),
    },
  })
  const location = (device: PlacedDevice): Entity => ({
    properties: locationOf(base, device),
    many: {
      ...list('Locations', device.name, 'Things', () => [thing(device)]),
      ...list('Locations', device.name, 'HistoricalLocations', () => [history(device)]),
    },
  })
  const history = (device: PlacedDevice): Entity => ({
    properties: historyOf(base, device, spool.firstAt(device.id) ?? 0),
    one: { Thing: () => thing(device) },
    many: list('HistoricalLocations', device.name, 'Locations', () => [location(device)]),
  })
  const feature = (device: PlacedDevice): Entity => ({
    properties: featureOf(base, device),
    many: { Observations: observationsIn(`FeaturesOfInterest('${device.name}')/Observations`, [device]) },
  })
  const datastreamsOf = (device: DeviceConfig) => spool.metricsOf(device.id).map(metric => datastream(device, metric))
  const datastream = (device: DeviceConfig, metric: Metric): Entity => ({
    properties: datastreamOf(base, device, metric),
    one: {
      Thing: () => thing(device),
      Sensor: () => sensor(device, metric),
      ObservedProperty: () => property(metric),
    },
    many: { Observations: observationsOf(device, metric) },
  })
  const sensor = (device: DeviceConfig, metric: Metric): Entity => ({
    properties: sensorOf(base, device, metric),
    many: list('Sensors', `${device.name}:${metric}`, 'Datastreams', () => [datastream(device, metric)]),
  })
  const property = (metric: Metric): Entity => ({
    properties: propertyOf(base, metric),
    many: list('ObservedProperties', metric, 'Datastreams', () =>
      devices.filter(({ id }) => spool.metricsOf(id).includes(metric)).map(device => datastream(device, metric)),
    ),
  })
  const observationsOf = (device: DeviceConfig, metric: Metric): List => ({
    url: `${base}/Datastreams('${device.name}:${metric}')/Observations`,
    read: query =>
      spool.readingsOf(device.id, metric, { ...query, top: query.top + 1 }).map(one => observation(device, one)),
    count: query => spool.countOf(device.id, metric, query),
    hasTimes: true,
  })
  /** Of several datastreams, in the order of time. */
  const observationsIn = (path: string, some: readonly DeviceConfig[]): List => {
    const streams = () => some.flatMap(device => spool.metricsOf(device.id).map(metric => ({ device, metric })))
    return {
      url: `${base}/${path}`,
      read({ skip, top, newestFirst, ...range }) {
        const all = streams()
        if (all.length * (skip + top) > MAX_MERGED)
          throw inputError('too-large', 'this looks at too many observations: ask for fewer, or ask a datastream')
        const found = all.flatMap(({ device, metric }) =>
          spool
            .readingsOf(device.id, metric, { ...range, newestFirst, skip: 0, top: skip + top + 1 })
            .map(reading => ({ device, reading })),
        )
        const sorted = found.sort((a, b) => (newestFirst ? -1 : 1) * (a.reading.at - b.reading.at))
        return sorted.slice(skip, skip + top + 1).map(({ device, reading }) => observation(device, reading))
      },
      count: query => streams().reduce((sum, { device, metric }) => sum + spool.countOf(device.id, metric, query), 0),
      hasTimes: true,
    }
  }
  const observation = (device: DeviceConfig, reading: StoredReading): Entity => ({
    properties: observationOf(base, device, reading),
    one: {
      Datastream: () => datastream(device, reading.metric),
      ...(isPlaced(device) ? { FeatureOfInterest: () => feature(device) } : {}),
    },
  })
  const all = (name: string, entities: () => readonly Entity[]) => listOf(`${base}/${name}`, entities)
  const ofPlaced = (make: (device: PlacedDevice) => Entity) => () => devices.filter(isPlaced).map(make)
  const metrics = () => [...new Set(devices.flatMap(({ id }) => spool.metricsOf(id)))]
  const sets: Readonly<Record<string, List>> = {
    Things: all('Things', () => devices.map(thing)),
    Locations: all('Locations', ofPlaced(location)),
    HistoricalLocations: all('HistoricalLocations', ofPlaced(history)),
    Datastreams: all('Datastreams', () => devices.flatMap(datastreamsOf)),
    Sensors: all('Sensors', () =>
      devices.flatMap(device => spool.metricsOf(device.id).map(one => sensor(device, one))),
    ),
    ObservedProperties: all('ObservedProperties', () => metrics().map(property)),
    Observations: observationsIn('Observations', devices),
    FeaturesOfInterest: all('FeaturesOfInterest', ofPlaced(feature)),
  }
  return {
    sets,
    find(set: string, id: string): Entity | undefined {
      if (set === 'ObservedProperties') return isMetric(id) && metrics().includes(id) ? property(id) : undefined
      const [name = '', rest = ''] = id.split(':')
      const device = devices.find(one => one.name === name)
      if (!device) return undefined
      if (set === 'Things') return rest === '' ? thing(device) : undefined
      const placed = { Locations: location, HistoricalLocations: history, FeaturesOfInterest: feature }
      if (set in placed) return rest === '' && isPlaced(device) ? placed[set as keyof typeof placed](device) : undefined
      const make = { Datastreams: datastream, Sensors: sensor }
      if (set in make)
        return isMetric(rest) && spool.metricsOf(device.id).includes(rest)
          ? make[set as keyof typeof make](device, rest)
          : undefined
      const reading =
        set === 'Observations' && /^\d{1,10}$/.test(rest) ? spool.readingOf(device.id, Number(rest)) : undefined
      return reading && observation(device, reading)
    },
  }
}

const rootOf = (base: string, sets: Readonly<Record<string, List>>) => ({
  value: Object.keys(sets).map(name => ({ name, url: `${base}/${name}` })),
  serverSettings: { conformance: [CONFORMANCE] },
})
