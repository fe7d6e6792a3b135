import { findClimateRisk } from '@nexus/cover/terms/climate'
import { expect } from 'chai'

const WAD = 10n ** 18n
const paysLow = { knots: [{ x: 50n, below: WAD, at: WAD, above: 0n }] } as const

describe('the climate risk of a feed', () => {
  const cases = [
    ['a model of rain', 'rain-sum', {}, 'drought'],
    ['a model of rivers', 'river-level', {}, 'flood'],
    ['a model of earthquakes', 'quake-max-magnitude', {}, undefined],
    ['a model that says nothing of its data', 'series', { operation: 'mean' }, undefined],
    ["a stranger's model with the name of a peril", 'flood', {}, undefined],
    ['ships', 'expression', { 'ships.quantity': 'ships' }, undefined],
    ['ships, sold against low water', 'expression', { 'ships.quantity': 'ships', peril: 'Low water' }, 'low water'],
    ['shaking', 'expression', { 'pgv.quantity': 'pgv' }, undefined],
    ['rain, sold against disease', 'expression', { 'rain.quantity': 'rain', peril: 'disease' }, undefined],
    ['wind', 'expression', { 'gust.quantity': 'wind' }, 'wind index'],
    ["a river's level", 'expression', { 'h.quantity': 'level', 'h.unit': 'ft NAVD88' }, 'level index'],
    ['a level of prices', 'expression', { 'level.quantity': 'level', 'level.unit': 'points' }, undefined],
    ["a river's flow", 'expression', { 'flow.quantity': 'flow', 'flow.unit': 'm3/s' }, 'flow index'],
    ['a flow of ships', 'expression', { 'flow.quantity': 'flow', 'flow.unit': 'ships', peril: 'ships' }, undefined],
    ['sunshine', 'expression', { 'sun.quantity': 'sun' }, 'other weather'],
    ["heat in the seller's words", 'expression', { 't.quantity': 'temperature', peril: 'canicule' }, 'other weather'],
    ['rain and heat', 'expression', { 'r.quantity': 'rain', 't.quantity': 'temperature' }, 'combined index'],
    ['rain and prices', 'expression', { 'r.quantity': 'rain', 'p.quantity': 'price' }, undefined],
  ] as const
  for (const [what, model, params, risk] of cases)
    it(`is ${risk ?? 'none'} for ${what}`, () => expect(findClimateRisk({ model, params }, paysLow)).to.equal(risk))
})
