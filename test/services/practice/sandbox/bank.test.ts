import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { serveBank } from '@nexus/practice/sandbox/bank/serve'
import { expect } from 'chai'
import { iban, newLedger, payByBank } from '../../payments/iso20022/bank-world.ts'

describe('the practice bank over HTTP', () => {
  let folder: string
  let bank: Awaited<ReturnType<typeof serveBank>>
  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-bank-'))
    bank = await serveBank(folder, 0, problem => expect.fail(problem))
  })
  afterEach(async () => {
    await bank.close()
    rmSync(folder, { recursive: true })
  })

  const fileFor = (account: string) => {
    const ledger = newLedger()
    const [{ text = '' } = {}] = payByBank(ledger, [`A,Household A,${account},5`]).files
    ledger.close()
    return text
  }
  const post = (route: string, body?: string) =>
    fetch(`${bank.url}${route}`, { method: 'POST', ...(body ? { body } : {}) })
  const answers = async () => {
    const response = await fetch(`${bank.url}/answers`)
    return ((await response.json()) as { answers: string[] }).answers
  }

  it('takes a file, answers at once, and gives a statement when the day is over', async () => {
    const taken = await post('/payments', fileFor(iban(100)))
    expect([taken.status, ((await taken.json()) as { payments: number }).payments]).to.deep.equal([202, 1])
    expect(await answers()).to.have.length(2)
    expect((await post('/days?count=1')).status).to.equal(200)
    const [statement = ''] = (await answers()).filter(name => name.includes('statement'))
    const text = await (await fetch(`${bank.url}/answers/${statement}`)).text()
    expect(text).to.contain('camt.053').and.contain('<Amt Ccy="EUR">9999995.00</Amt>')
  })

  it('can take payments and lose the reply; a copy is refused', async () => {
    const text = fileFor(iban(103))
    expect(await post('/payments', text).catch(() => 'lost')).to.equal('lost')
    await post('/days?count=1')
    expect((await answers()).filter(name => name.includes('statement'))).to.have.length(1)
    await post('/payments', text).catch(() => 'lost')
    const [copy = ''] = (await answers()).filter(name => name.includes('duplicate'))
    expect(await (await fetch(`${bank.url}/answers/${copy}`)).text()).to.contain('<Cd>AM05</Cd>')
  })

  it('refuses what is no payment file, and sums that are wrong', async () => {
    expect((await post('/payments', 'hello')).status).to.equal(400)
    expect((await post('/days?count=-1')).status).to.equal(400)
    expect((await fetch(`${bank.url}/answers/..%2Fday`)).status).to.equal(404)
    await post('/payments', fileFor(iban(100)).replaceAll('<CtrlSum>5.00', '<CtrlSum>6.00'))
    const [status = ''] = await answers()
    expect(await (await fetch(`${bank.url}/answers/${status}`)).text()).to.contain('<Cd>AM10</Cd>')
  })
})
