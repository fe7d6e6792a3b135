import { type Control, describeControl } from '@nexus/payout/control/read'
import { formatStatement } from '@nexus/payout/control/sentences'
import type { Card } from '@nexus/runtime/network/card'
import { expect } from 'chai'

describe('who runs a network, in words', () => {
  const SEAT = '0x1111111111111111111111111111111111111111'
  function say(organisations: string[], more: Partial<Control> = {}, names = {}): string {
    const cards = organisations.map(organisation => ({ organisation }) as Card)
    const control = {
      committee: { size: 4, quorum: 3 },
      cards,
      admins: [],
      seats: [],
      judges: [],
      arbiters: 3,
      ...more,
    }
    return describeControl(control, names)
      .map(({ key, values }) => formatStatement(key, values))
      .join(' ')
  }

  it('counts spellings of one name as one organisation', () => {
    expect(say(['Kilimo Ltd', 'KILIMO  Ltd.', 'kilimo ltd', 'Kilimo\u200b Ltd'])).to.include('Run by one organisation')
  })

  it('says that one can sign alone only if it has a quorum', () => {
    expect(say(['B', 'A', 'A', 'A'])).to.include('“A” can sign a result alone')
    expect(say(['B', 'B', 'A', 'A']))
      .to.include('It could be one organisation')
      .and.not.include('alone')
  })

  it('names nobody for an operator without a card', () => {
    expect(say(['A', 'A', 'A']))
      .to.include('not said here who runs them: 1 of 4')
      .and.not.include('Run by one')
  })

  it("says when an operator's organisation holds a seat, and whose claim that is", () => {
    expect(say(['A', 'B'], { seats: [SEAT] }, { [SEAT]: 'a' }))
      .to.include('against itself')
      .and.include('claims of this site')
    expect(say(['A', 'B'], { seats: [SEAT] }, { [SEAT]: 'C' })).not.to.include('against itself')
  })
})
