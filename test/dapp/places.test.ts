import type { FeedSpec } from '@nexus/kit/feed'
import { expect } from 'chai'
import { cities } from '../../dapp/cities.ts'
import { addCities, placeOf } from '../../dapp/src/index/places.ts'

const around = (lat?: string, lon?: string) =>
  ({ params: lat && lon ? { lat, lon, radiusKm: '50' } : { days: 90 }, source: { options: {} } }) as unknown as FeedSpec

describe('the place of a measurement', () => {
  it('is the nearest large city, with its country in the language of the page', () => {
    const hualien = around('23.9', '121.7')
    expect(placeOf('en', hualien), 'before the names are loaded').to.contain('23.9°, 121.7°')
    addCities(cities)
    expect(placeOf('en', hualien)).to.equal('Hualien City (Taiwan)')
    expect(placeOf('fr', around('-0.2', '34.9'))).to.equal('Kisumu (Kenya)')
    expect(placeOf('es', around('35.6', '139.8'))).to.match(/\(Japón\)$/)
  })

  it('is told by its numbers far from all cities, also across the date line, and left out where there is none', () => {
    addCities(cities)
    expect(placeOf('en', around('-48.9', '-123.4'))).to.contain('-48.9°, -123.4°')
    expect(placeOf('en', around('52.9', '-179.9'))).to.contain('52.9°')
    expect(placeOf('en', around())).to.equal(null)
  })
})
