import { offerName } from '@nexus/cover/wording/offer-name'
import { expect } from 'chai'

describe('the name of an offer', () => {
  it('tells the stages of a plan apart, and the places of a design', () => {
    expect(offerName({ name: 'Delta aid: fuel', place: { name: 'Delta' } })).to.equal('Delta aid: fuel')
    expect(offerName({ name: 'maize', place: { name: 'District 02' } })).to.equal('maize, District 02')
  })
})
