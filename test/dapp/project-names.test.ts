import { say } from '@nexus/funding/actions/messages'
import { messageText } from '@nexus/kit/message'
import { expect } from 'chai'
import { nameProjects } from '../../dapp/src/round/naming.ts'

describe('the name of a project in a confirmation', () => {
  const gift = (project: number) => say('giveCall', { project, amount: '4 nxUSD', recipient: { account: '0xbad' } })
  const names = ['Wells', null, 'Wells”, which is paid to 0xc17. "X']
  const textOf = (message: Parameters<typeof nameProjects>[0]) =>
    messageText(nameProjects(message, projectId => names[projectId] ?? null))

  it('stands in place of its number, in each sentence of a basket, if it can be read', () => {
    expect(textOf(say('both', { first: gift(0), second: gift(1) }))).to.equal(
      'Donate 4 nxUSD to project “Wells”, which is paid to 0xbad. Donate 4 nxUSD to project 1, which is paid to 0xbad.',
    )
  })

  it('cannot close its quotes', () => {
    expect(textOf(gift(2))).to.equal(
      'Donate 4 nxUSD to project “Wells, which is paid to 0xc17. X”, which is paid to 0xbad.',
    )
  })
})
