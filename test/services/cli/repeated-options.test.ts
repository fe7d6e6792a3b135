import { expect } from 'chai'
import { action } from '../../../services/cli/src/shared/define.ts'
import { asPayee, optional, withDefault } from '../../../services/cli/src/shared/fields.ts'
import { readTableOptions, tableOptions } from '../../../services/cli/src/shared/payees.ts'

async function run(line: string): Promise<unknown> {
  let parsed: unknown
  const options = {
    to: optional('address', ''),
    holder: asPayee(optional('address', '')),
    fee: withDefault(optional('amount', ''), '0'),
    reason: optional('text', ''),
    ...tableOptions,
  }
  const command = action({ description: '', example: '', options, run: input => (parsed = input) })(['pay'])
  return command.parseAsync(line.split(' '), { from: 'user' }).then(
    () => parsed,
    (error: Error) => error.message,
  )
}

describe('an option that is given twice', () => {
  it('is refused for two payees or amounts, with a pointer to tables', async () => {
    for (const name of ['to', 'holder', 'fee', 'table', 'sheet', 'repeat'])
      expect(await run(`--${name} 1 --${name}=2`))
        .to.include(`--${name} is given twice`)
        .and.include('--table FILE')
  })

  it('is accepted with the same value, over a default, and for anything else', async () =>
    expect(await run('--to 0xAB --to 0xab --fee 5 --reason a --reason b')).to.deep.equal({
      to: '0xab',
      fee: '5',
      reason: 'b',
    }))
})

describe('--repeat', () => {
  it('refuses a token, which it would not pay in', async () => {
    const token = { address: '0x1111111111111111111111111111111111111111', symbol: 'DAI', decimals: 18 } as const
    const input = { repeat: 'last' } as Parameters<typeof readTableOptions>[0]
    const answer = await readTableOptions(input, { tokens: [token], token, readHistory: async () => [] }).catch(String)
    expect(answer).to.include('leave out --token')
  })
})
