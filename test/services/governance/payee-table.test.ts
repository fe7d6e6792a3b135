import { readPayeeTable } from '@nexus/governance/treasury/payee-table'
import { expect } from 'chai'
import { workbook } from '../../support/list-cases.ts'

const usd = { address: '0x1111111111111111111111111111111111111111', symbol: 'USDC', decimals: 6 } as const
const dai = { address: '0x2222222222222222222222222222222222222222', symbol: 'DAI', decimals: 18 } as const
const [ana, ben] = ['0x70997970C51812dc3A010C7d01b50e0d17dc79C8', '0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC']
const read = (text: string | Buffer, tokens: (typeof usd | typeof dai)[] = [usd]) =>
  readPayeeTable(Buffer.from(text), { tokens })

describe('a table of payees', () => {
  const clean = [
    { asset: usd.address, to: ana, assets: 1_200_500_000n },
    { asset: usd.address, to: ben, assets: 80_000_000n },
  ]
  const saved = {
    plain: `name,address,amount\nAna,${ana},1200.5\nBen,${ben},80\n`,
    'with a title, groups and a total': `Wages\n\nPayee,Wallet,Amount (USDC)\nAna,${ana},"1,200.50"\n\nBen,${ben},80.00\nTotal,,"1,280.50"`,
    'by a German spreadsheet': `Name;Address;AMOUNT\r\nJürgen;${ana};1.200,50\r\nBen;${ben};80`,
    'with tabs and a byte order mark': `\ufeffaddress\tamount\n${ana}\t1200.50 USDC\n${ben}\tUSDC 80`,
    'as a workbook': workbook({
      Wages: [
        ['Name', 'Address', 'Amount'],
        ['Ana', ana, '1200.5'],
        ['Ben', ben, '80'],
      ],
    }),
    'with subtotals': `address,amount\n${ana},1200.5\nSubtotal,1200.5\n${ben},80\nSubtotal,80\nTotal,1280.5`,
    'with its payer, and numbers beside the amounts': `Paid from,${dai.address}\nPayee,Address,Amount,Hours\nAna,${ana},1200.5,160\nBen,${ben},80,12`,
    'for an airdrop': `token_type,token_address,receiver,amount,id\nerc20,${usd.address},${ana},1200.5,\nerc20,${usd.address},${ben},80,`,
  }
  for (const [name, text] of Object.entries(saved))
    it(`gives only accounts and amounts when it is saved ${name}`, () =>
      expect(read(text)).to.deep.equal({ payments: clean, warnings: [] }))

  const refused = {
    'line 2: "KES" is no token': `address,amount (KES)\n${ana},5`,
    'line 2: the token is empty': `address,amount,token\n${ana},5,`,
    'more cells than the header': `address,amount\n${ana},1,500`,
    'can be 1500 or 1.500': `address,amount\n${ana},"1,500"`,
    'can be a whole number or a decimal': `address;amount\n${ana};1.500`,
    'checksum is wrong': `address,amount\n${ana.replace('C5', 'c5')},5`,
    'must be more than 0': `address,amount\n${ana},-5`,
    'is no amount': `address,amount\n${ana},`,
    'more than 6 decimals': `address,amount\n${ana},0.1234567`,
    'the total differs from the sum of the rows, which is 5 USDC': `address,amount\n${ana},5\nTotal,6`,
    'Split it into 2 tables of up to 64 rows': `address,amount\n${Array.from({ length: 65 }, (_, n) => `${ana},${n + 1}\n`).join('')}`,
    'line 1: this payee is above the header': `Ana,${ana},5\nName,Address,Amount\nOtto,${ben},6`,
    '"Salary" and "Amount" can each hold the amounts': `Address,Salary,Amount\n${ana},1000,700`,
    '"Address" and "Wallet" can each hold the accounts': `Address,Wallet,Amount\n${ana},${ben},5`,
    'line 2: a comma may have split': `address,amount,note\n${ana},1,200.50,\n${ben},80,`,
    'line 3: a comma may have split': `address,amount,note\n${ana},80\n${ben},12,50`,
    'line 4: a comma may have split': `address,amount,note\n${ana},80,May\n${ana},9,\n${ben},12,50`,
    'a comma may have split its amount': `address,amount,note\n${ana},12,50`,
    '"2.500" can be a whole number': `address\tamount\n${ana}\t2.500\n${ben}\t800`,
    '"3.500" can be a whole number': `address;amount\n${ana};1,500\n${ben};3.500`,
    'line 3: it repeats the payment of line 2': `address,amount\n${ana},5\n${ana},5.00`,
    'line 3: the total differs': `name,address,amount\nAna,${ana},5\nSum,,7\nBen,${ben},6`,
    '"ben.eth" is no account': `address,amount,note\nben.eth,5,total\n${ana},5,`,
    'choose one of "March", "April"': workbook({
      March: [
        ['Address', 'Amount'],
        [ana, '5'],
      ],
      April: [
        ['Address', 'Amount'],
        [ana, '6'],
      ],
    }),
  }
  for (const [message, text] of Object.entries(refused))
    it(`is refused with: ${message}`, () => expect(() => read(text)).to.throw(message))

  it('never chooses among several tokens', () => {
    expect(() => read(`address,amount\n${ana},5`, [usd, dai])).to.throw('the token is not named')
    expect(() => read(`address,amount,token\n${ana},5 USDC,DAI`, [usd, dai])).to.throw('different tokens')
    expect(read(`address,amount,token\n${ana},5,dai`, [usd, dai]).payments[0]?.assets).to.equal(5n * 10n ** 18n)
  })

  it('warns of an address without a checksum', () =>
    expect(read(`address,amount\n${ana},5\n${ben.toLowerCase()},6`).warnings.join()).to.match(/checksum.*: 3$/))

  it('warns of an account that is paid twice', () =>
    expect(read(`address,amount\n${ana},5\n${ana},6`).warnings).to.deep.equal([
      'lines 2 and 3 pay the same account, and both are paid',
    ]))
})
