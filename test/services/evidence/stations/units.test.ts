import { encodeBody, METRICS, type Metric } from '@nexus/evidence/stations/signed/reading'
import { requireUnit, stateOf, toSignedUnit, unitOf } from '@nexus/evidence/stations/units'
import { expect } from 'chai'

describe('Units of readings', () => {
  // from the definitions: an inch is 25.4 mm, a US gallon 231 cubic inches, a watt a joule each second
  const known: [Metric, string, string, string][] = [
    ['energy', '18234560', 'Wh', '18234.56'],
    ['energy', '12.50', 'KWH', '12.50'],
    ['energy', '1.5', 'MWh', '1500'],
    ['energy', '36', 'GJ', '10000'],
    ['power', '-2400', 'W', '-2.4'],
    ['volume', '907125', 'L', '907.125'],
    ['volume', '7.0', 'm³', '7.0'],
    ['volume', '1728', 'US gal', '6.541191563'], // 231 cubic feet
    ['volume', '231', 'ft^3', '6.541191563'],
    ['flow', '1', 'l/s', '3.6'],
    ['flow', '-16', 'm3/d', '-0.666666667'],
    ['flow', '100', 'US gpm', '22.712470704'],
    ['temperature', '-40', '°F', '-40'],
    ['temperature', '98.6', 'deg F', '37'],
    ['temperature', '300', 'K', '26.85'],
    ['level', '10', 'ft', '3.048'],
    ['rain', '0.01', 'in', '0.254'],
  ]
  for (const [metric, value, unit, signed] of known)
    it(`${value} ${unit} are ${signed} ${METRICS[metric].unit}`, () =>
      expect(toSignedUnit(value, requireUnit(metric, unit))).to.equal(signed))

  it('guesses neither a gallon, nor mega from milli, nor energy from power', () => {
    const unclear = [unitOf('volume', 'gal'), unitOf('volume', 'ML'), unitOf('power', 'mW'), unitOf('energy', 'mwh')]
    expect(unclear.filter(Boolean)).to.deep.equal([])
    expect(() => requireUnit('energy', 'kW')).to.throw('unknown unit "kW" for energy; use one of: kWh, Wh, MWh')
  })

  it('knows the signed unit of each metric', () => {
    for (const [metric, { unit }] of Object.entries(METRICS))
      expect(toSignedUnit('1.20', requireUnit(metric as Metric, unit)), metric).to.equal('1.20')
  })

  it('knows two states, and signs no other', () => {
    expect([true, 'OFF', '1.0', 2, 'fault', ''].map(stateOf).join()).to.equal('1,0,1,,,')
    const reading = { sequence: 1, at: 0 }
    expect(() => encodeBody({ ...reading, metric: 'running', value: '2', unit: '1' })).to.throw('expected 0 or 1')
    expect(() => encodeBody({ ...reading, metric: 'energy', value: '-1', unit: 'kWh' })).to.throw('negative')
  })
})
