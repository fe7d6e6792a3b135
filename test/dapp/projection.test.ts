import { expect } from 'chai'
import { geoEqualEarth } from 'd3-geo'
import { onWorld, tilesAround, WORLD } from '../../dapp/src/pictures/projection.ts'

describe('places on maps', () => {
  it('lie where the projection of the land puts them', () => {
    const [x = 0, y = 0] = geoEqualEarth().scale(WORLD.scale).translate([WORLD.x, WORLD.y])([36.8, -1.3]) ?? []
    const nairobi = onWorld({ lat: -1.3, lon: 36.8 })
    expect(Math.hypot(nairobi.x * WORLD.width - x, nairobi.y * WORLD.height - y)).to.be.below(1e-6)
  })

  it('have the tiles of both sides of the date line', () => {
    expect(tilesAround({ lat: -17.7, lon: 179.5 }, 200)).to.deep.equal([
      { name: '11-3', turns: 0 },
      { name: '0-3', turns: 1 },
    ])
  })
})
