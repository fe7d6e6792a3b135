import { readFileSync } from 'node:fs'
import { requireFilledIn } from '@nexus/governance/assessment-form'
import { expect } from 'chai'

const [, form = ''] = /```markdown\n(.*?)```/s.exec(readFileSync('docs/how-to/seats.md', 'utf8')) ?? []
const signed = form.replaceAll('…', 'Ana Ruiz')
const filled = signed.replace(/^## .*$/gm, '$&\nWe asked the tenants of the lower valley.')
const check =
  (text: string, encoding: BufferEncoding = 'utf8') =>
  () =>
    requireFilledIn(Buffer.from(text, encoding), 'form.md')

describe('the human-rights form of the manual', () => {
  it('is refused while it is empty, unsigned or has a section without an answer', () => {
    expect(check('')).to.throw('no answers')
    expect(check('# Who could be harmed\n')).to.throw('no answers')
    expect(check(form)).to.throw('line 3 still has a blank')
    expect(check(signed)).to.throw('"Who is affected" has no answer')
    expect(check(filled.replace(/(## How to complain\n).*/, '$1'))).to.throw('"How to complain" has no answer')
  })

  it('is accepted with answers, also as Windows saves it', () => {
    expect(check(filled)).not.to.throw()
    expect(check(`\ufeff${filled.replaceAll('\n', '\r\n')}`, 'utf16le')).not.to.throw()
  })
})
