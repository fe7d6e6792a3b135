import { METRICS, type Metric } from '@nexus/evidence/stations/signed/reading'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { DeviceConfig } from '../config.ts'
import type { StoredReading } from '../spool.ts'

const cf = (name: string) => `http://vocab.nerc.ac.uk/standard_name/${name}/`
const qudt = (kind: string) => `http://qudt.org/vocab/quantitykind/${kind}`

/** Names and units of OGC 15-078r6, for what devices measure. */
const PROPERTIES: Record<Metric, { title: string; unit: string; symbol: string; definition: string }> = {
  rain: {
    title: 'Rain since the reading before',
    unit: 'millimetre',
    symbol: 'mm',
    definition: cf('thickness_of_rainfall_amount'),
  },
  temperature: { title: 'Air temperature', unit: 'degree Celsius', symbol: '°C', definition: cf('air_temperature') },
  battery: {
    title: 'Battery voltage',
    unit: 'volt',
    symbol: 'V',
    definition: 'http://qudt.org/vocab/quantitykind/Voltage',
  },
  level: {
    title: 'Water level',
    unit: 'metre',
    symbol: 'm',
    definition: cf('water_surface_height_above_reference_datum'),
  },
  down: {
    title: 'Time without an answer since the reading before',
    unit: 'minute',
    symbol: 'min',
    definition: 'http://qudt.org/vocab/quantitykind/Time',
  },
  energy: { title: 'Register of an energy meter', unit: 'kilowatt hour', symbol: 'kWh', definition: qudt('Energy') },
  power: { title: 'Power', unit: 'kilowatt', symbol: 'kW', definition: qudt('Power') },
  volume: { title: 'Register of a water meter', unit: 'cubic metre', symbol: 'm³', definition: qudt('Volume') },
  flow: { title: 'Flow', unit: 'cubic metre per hour', symbol: 'm³/h', definition: qudt('VolumeFlowRate') },
  running: { title: 'Running (1) or stopped (0)', unit: 'one', symbol: '1', definition: qudt('Dimensionless') },
}

export const isMetric = (text: string): text is Metric => Object.hasOwn(METRICS, text)

export const thingOf = (base: string, { name, id, key, signedBy }: DeviceConfig) => ({
  ...linksOf(base, 'Things', name),
  name,
  description: `Field station ${name}`,
  properties: { device: id, signedBy: key ? signedBy : 'gateway' },
  'Datastreams@iot.navigationLink': `${base}/Things('${name}')/Datastreams`,
  'Locations@iot.navigationLink': `${base}/Things('${name}')/Locations`,
  'HistoricalLocations@iot.navigationLink': `${base}/Things('${name}')/HistoricalLocations`,
})

/** A station stands at one place, which is also what it observes. */
export const locationOf = (base: string, { name, place }: PlacedDevice) => ({
  ...linksOf(base, 'Locations', name),
  name,
  description: `Place of ${name}`,
  encodingType: GEOJSON,
  location: pointOf(place),
  'Things@iot.navigationLink': `${base}/Locations('${name}')/Things`,
  'HistoricalLocations@iot.navigationLink': `${base}/Locations('${name}')/HistoricalLocations`,
})

export const featureOf = (base: string, { name, place }: PlacedDevice) => ({
  ...linksOf(base, 'FeaturesOfInterest', name),
  name,
  description: `Place of ${name}`,
  encodingType: GEOJSON,
  feature: pointOf(place),
  'Observations@iot.navigationLink': `${base}/FeaturesOfInterest('${name}')/Observations`,
})

export const historyOf = (base: string, { name }: PlacedDevice, since: number) => ({
  ...linksOf(base, 'HistoricalLocations', name),
  time: formatUtcSeconds(since),
  'Thing@iot.navigationLink': `${base}/HistoricalLocations('${name}')/Thing`,
  'Locations@iot.navigationLink': `${base}/HistoricalLocations('${name}')/Locations`,
})

export const sensorOf = (base: string, { name, id }: DeviceConfig, metric: Metric) => ({
  ...linksOf(base, 'Sensors', `${name}:${metric}`),
  name: `${metric} sensor of ${name}`,
  description: `Measures ${PROPERTIES[metric].title.toLowerCase()}`,
  encodingType: 'text/html',
  metadata: `Device ${id}`,
  'Datastreams@iot.navigationLink': `${base}/Sensors('${name}:${metric}')/Datastreams`,
})

export const propertyOf = (base: string, metric: Metric) => ({
  ...linksOf(base, 'ObservedProperties', metric),
  name: metric,
  definition: PROPERTIES[metric].definition,
  description: PROPERTIES[metric].title,
  'Datastreams@iot.navigationLink': `${base}/ObservedProperties('${metric}')/Datastreams`,
})

/** Clients with a map need a place. */
export type PlacedDevice = DeviceConfig & { place: readonly [latitude: number, longitude: number] }
export const isPlaced = (device: DeviceConfig): device is PlacedDevice => device.place !== undefined

const GEOJSON = 'application/geo+json'
const pointOf = ([latitude, longitude]: PlacedDevice['place']) => ({
  type: 'Point',
  coordinates: [longitude, latitude],
})

export function datastreamOf(base: string, { name }: DeviceConfig, metric: Metric) {
  const { title, unit, symbol } = PROPERTIES[metric]
  const id = `${name}:${metric}`
  return {
    ...linksOf(base, 'Datastreams', id),
    name: `${title} at ${name}`,
    description: title,
    observationType: 'http://www.opengis.net/def/observationType/OGC-OM/2.0/OM_Measurement',
    unitOfMeasurement: {
      name: unit,
      symbol,
      definition: `http://unitsofmeasure.org/ucum.html#${METRICS[metric].unit}`,
    },
    'Thing@iot.navigationLink': `${base}/Datastreams('${id}')/Thing`,
    'Sensor@iot.navigationLink': `${base}/Datastreams('${id}')/Sensor`,
    'ObservedProperty@iot.navigationLink': `${base}/Datastreams('${id}')/ObservedProperty`,
    'Observations@iot.navigationLink': `${base}/Datastreams('${id}')/Observations`,
  }
}

/** `clockAheadSeconds`: by how much the sender's clock was ahead of ours when the reading came; null if it is unknown. */
export const observationOf = (
  base: string,
  { name, place }: DeviceConfig,
  { sequence, at, metric, value, aheadSeconds }: StoredReading,
) => ({
  ...linksOf(base, 'Observations', `${name}:${sequence}`),
  phenomenonTime: formatUtcSeconds(at),
  resultTime: formatUtcSeconds(at),
  result: value === null ? null : Number(value),
  parameters: { sequence, clockAheadSeconds: aheadSeconds },
  'Datastream@iot.navigationLink': `${base}/Datastreams('${name}:${metric}')`,
  ...(place
    ? { 'FeatureOfInterest@iot.navigationLink': `${base}/Observations('${name}:${sequence}')/FeatureOfInterest` }
    : {}),
})

const linksOf = (base: string, set: string, id: string) => ({
  '@iot.id': id,
  '@iot.selfLink': `${base}/${set}('${id}')`,
})
