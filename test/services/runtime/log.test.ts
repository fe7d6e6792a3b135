import { spawnSync } from 'node:child_process'
import { toPlainLine } from '@nexus/runtime/service/log'
import { expect } from 'chai'

describe("a service's log", () => {
  it('is JSON when it goes to a pipe', () => {
    const program = `(await import('@nexus/runtime/service/log')).createLog('keeper').info({ count: 2 }, 'paid')`
    const { stderr } = spawnSync(process.execPath, ['--no-warnings', '--input-type=module', '-e', program])
    expect(JSON.parse(`${stderr}`)).to.include({ level: 'info', service: 'keeper', count: 2, msg: 'paid' })
  })

  it("is one plain line on a terminal, where a stranger's text cannot move the cursor", () => {
    const entry = { level: 'warn', time: '2027-03-01T14:03:11.250Z', service: 'keeper' }
    const toLine = (fields: object) => toPlainLine(JSON.stringify({ ...entry, ...fields }))
    expect(toLine({ msg: 'started' })).to.equal('14:03:11 warn keeper: started\n')
    expect(toLine({ msg: 'no gas: not sent', error: 'no gas', ids: [1, 2], name: 'a\u001b[2J\nb' })).to.equal(
      '14:03:11 warn keeper: no gas: not sent (ids=[1,2], name=a\\u{1b}[2J\\u{a}b)\n',
    )
  })
})
