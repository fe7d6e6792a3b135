import { readAccount, readPhone } from '@nexus/kit/destination'
import { expect } from 'chai'

const kenyan = '+254712345678'

describe('the number of a recipient', () => {
  for (const [text, country, expected] of [
    ['0712345678', 'KE', kenyan],
    ['0712 345 678', 'KE', kenyan],
    ['712345678', 'KE', kenyan], // a spreadsheet removed the zero
    ['712345678.0', 'KE', kenyan],
    ['712,345,678', 'KE', kenyan],
    ['254712345678', 'KE', kenyan],
    ['+254 712-345-678', 'KE', kenyan],
    ['+254 (0)712 345678', 'KE', kenyan],
    ['00254712345678', 'KE', kenyan],
    ["'0712345678", 'KE', kenyan],
    ['7.12345678E+08', 'KE', kenyan],
    ['2,54712345678E+11', 'KE', kenyan],
    ['0110 123 456', 'KE', '+254110123456'],
    ['0772123456', 'UG', '+256772123456'],
    ['0655 123 456', 'TZ', '+255655123456'],
    ['20 123 456', 'TN', '+21620123456'],
    ['0912 345 678', 'ET', '+251912345678'],
    ['912345678', 'ET', '+251912345678'],
    ['+251 712 345 678', 'ET', '+251712345678'],
    ['712345678', 'CI', '+2250712345678'], // the zero belongs to the number, and a spreadsheet removed it
    ['77 123 45 67', 'SN', '+221771234567'],
  ] as const)
    it(`reads ${text} in ${country}`, () => expect(readPhone(text, country)).to.deep.equal({ to: expected }))

  for (const [text, problem] of [
    ['', 'missing'],
    ['7.12E+08', 'rounded'],
    ['+256772123456', 'another country'],
    ['071234567', 'no mobile number'],
    ['07123456789', 'no mobile number'],
    ['020 1234567', 'no mobile number'], // a fixed line in Nairobi
    ['0712345678/0722000111', 'other characters'],
    ['O712345678', 'other characters'],
  ] as const)
    it(`refuses "${text}" without repeating it`, () => {
      const read = readPhone(text, 'KE')
      expect('problem' in read && read.problem).to.contain(problem)
      if (text) expect(JSON.stringify(read)).not.to.contain(text)
    })

  it('refuses fixed lines and numbers of other countries also where a library knows the numbers', () => {
    expect(readPhone('0111234567', 'ET')).to.have.property('problem').that.contains('no mobile number of ET')
    expect(readPhone('+254712345678', 'ET')).to.have.property('problem').that.contains('another country than ET')
  })

  it('keeps the zeros of a bank account, and refuses what a spreadsheet cut off', () => {
    expect(readAccount('0012 3456-7890')).to.deep.equal({ to: '001234567890' })
    expect(readAccount('0012345678901', 13)).to.deep.equal({ to: '0012345678901' })
    for (const [text, length, problem] of [
      ['12345678901', 13, 'removed zeros'],
      ['1.23457E+12', undefined, 'rounded'],
      ['1234567890123450000', undefined, 'rounded'],
      ['12;34', undefined, 'other characters'],
    ] as const) {
      const read = readAccount(text, length)
      expect('problem' in read && read.problem, text).to.contain(problem)
    }
  })
})
