import { notWritten, orFull } from '@nexus/kit/durable'
import { expect } from 'chai'

describe('a file that was not written', () => {
  const failure = (code: string) => Object.assign(new Error(code), { code })

  it('is named once if the disk is full', () => {
    for (const cause of [failure('ENOSPC'), orFull('a.csv', failure('ENOSPC'))])
      expect(notWritten('a.csv', cause, 'Choose another')).to.include({
        code: 'disk-full',
        message: 'a.csv cannot be written: the disk is full. Free some space',
      })
  })

  it('has the cause and the remedy otherwise', () => {
    expect(notWritten('a.csv', failure('EACCES'), 'Choose another')).to.include({
      code: 'not-written',
      message: 'a.csv cannot be written: EACCES. Choose another',
    })
  })
})
