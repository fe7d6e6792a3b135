import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { followPage } from '../../support/follow-page.ts'
import { nexus } from '../../support/nexus.ts'
import { readSection } from '../../support/page-section.ts'
import { readTranscript } from '../../support/transcript.ts'
import { account, iban } from '../payments/iso20022/bank-world.ts'

const PAGE = 'docs/how-to/pay.md'
const [bankAccount = ''] =
  /`our-bank.json`:\n\n```json\n[^`]*```\n/.exec(readSection(PAGE, 'Pay out on-chain payouts')) ?? []
const page = bankAccount + readSection(PAGE, 'Pay from a spreadsheet') + readTranscript('pay-by-bank')
const modeOf = async (file: string) => (await stat(file)).mode & 0o777

describe('nexus pay', () => {
  let folder: string
  beforeEach(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-pay-'))
  })
  afterEach(() => rm(folder, { recursive: true, force: true }))
  const file = (name: string) => path.join(folder, name)
  const run = (...args: string[]) => nexus(args, { cwd: folder, env: { ...process.env, HOME: folder } })

  it('does what its page says', async () => {
    const commands = await followPage(page, folder)
    expect(commands).to.equal(14)
    expect(await readFile(file('flood-payments.csv'), 'utf8')).to.match(/,3,HH-002,4500.00,refused,Not registered,/)
    expect(await readFile(file('flood-payments.csv'), 'utf8')).not.to.match(/Household|345/)
    for (const one of ['payments-1.csv', 'flood-payments.csv', '.nexus/payments/payments.db'])
      expect(await modeOf(file(one)), one).to.equal(0o600)
  })

  it('checks rules as their page says (long)', async () => {
    expect(await followPage(await readFile('docs/how-to/pay-rules.md', 'utf8'), folder)).to.equal(4)
    expect((await run('pay', 'show', '1')).stdout).to.match(/by manager: HH-002 gets too much/)
  })

  it('reads any reply and reports to a donor (long)', async () => {
    const today = new Date().toISOString().slice(0, 10).split('-').reverse().join('.')
    const text = readTranscript('pay-any-reply').replaceAll('30.06.2026', today).replace('31.05.2026', '31.05.2020')
    expect(await followPage(text, folder)).to.equal(6)
    expect(await readFile(file('report/report.html'), 'utf8')).to.contain('34.75 USD')
  })

  it('loses nobody and pays nobody twice if the file cannot be written after the ledger', async () => {
    await writeFile(file('list.csv'), 'id,name,phone,amount\n1,Household 1,0712345001,10\n')
    await writeFile(file('blocked'), '')
    await run('pay', 'import', 'list.csv', '--provider', 'mobile-money', '--by', 'officer')
    await run('pay', 'approve', '1', '--by', 'manager')
    const failed = await run('pay', 'send', '1', '--out', 'blocked')
    expect([failed.status, JSON.parse(failed.stderr).code]).to.deep.equal([2, 'not-written'])
    expect(JSON.parse((await run('pay', 'show', '1', '--json')).stdout).payments[0].state).to.equal('sent')
    const again = await run('pay', 'import', 'list.csv', '--provider', 'mobile-money', '--by', 'officer', '--json')
    expect(JSON.parse(again.stdout)).to.include({ number: null, people: 0, known: 1 })
    expect((await run('pay', 'send', '1')).status).to.equal(0)
    expect(await readFile(file('payments-1.csv'), 'utf8')).to.match(/^N\w{19},254712345001,Household 1,10.00,KES\r$/m)
  })

  it('marks nothing as sent while another file has the name of its own', async () => {
    await writeFile(file('list.csv'), 'id,name,phone,amount\n1,Household 1,0712345001,10\n')
    await writeFile(file('payments-1.csv'), 'of another ledger')
    await run('pay', 'import', 'list.csv', '--provider', 'mobile-money', '--by', 'officer')
    await run('pay', 'approve', '1', '--by', 'manager')
    for (const more of [['--dry-run'], []])
      expect(JSON.parse((await run('pay', 'send', '1', ...more)).stderr).code).to.equal('file-exists')
    expect(JSON.parse((await run('pay', 'show', '1', '--json')).stdout).payments[0].state).to.equal('approved')
    expect(await readFile(file('payments-1.csv'), 'utf8')).to.equal('of another ledger')
    const sent = JSON.parse((await run('pay', 'send', '1', '--out', 'other', '--json')).stdout)
    expect(sent).to.deep.include({ isRepeated: false, files: [{ file: 'other/payments-1.csv', payments: 1 }] })
  })

  it('imports nothing that the balance does not cover', async () => {
    await writeFile(file('list.csv'), 'id,name,phone,amount\n1,Household 1,0712345001,1000.50\n')
    const importWith = (balance: string) =>
      run('pay', 'import', 'list.csv', '--provider', 'mobile-money', '--by', 'officer', '--balance', balance)
    const low = await importWith('1,000')
    expect(low.stderr).to.contain('the balance is 0.50 KES too low')
    expect((await run('pay', 'show', '--json')).stdout).to.equal('[]\n')
    expect((await importWith('1000.50')).stdout).to.contain('1 person, 1,000.50 KES; balance 1,000.50 KES\n')
  })

  it('writes nothing with --dry-run, and needs a ledger for what comes after the import', async () => {
    await writeFile(file('list.csv'), 'id,name,phone,amount\n1,Household 1,0712345001,10\n2,Household 2,07,10\n')
    const trial = await run('pay', 'import', 'list.csv', '--provider', 'mobile-money', '--dry-run', '--by', 'officer')
    expect(trial.stdout).to.contain('row 3: ').and.contain('Nothing was written')
    const missing = await run('pay', 'approve', '1', '--by', 'manager')
    expect([missing.status, JSON.parse(missing.stderr).code]).to.deep.equal([2, 'no-ledger'])
    const unknown = await run('pay', 'import', 'list.csv', '--provider', 'other', '--by', 'officer')
    expect(JSON.parse(unknown.stderr).message).to.contain('bank, cash, mobile-money')
  })

  it("invites to the address that a desk's configuration names, unless another is given", async () => {
    await writeFile(file('list.csv'), 'id,name,phone,amount\n1,Ann,0712345001,10\n')
    await run('pay', 'import', 'list.csv', '--provider', 'mobile-money', '--by', 'officer')
    const desk = { listen: { port: 7413 }, providers: { phones: { template: 'mobile-money' } } }
    await writeFile(file('desk.json'), JSON.stringify(desk))
    const invite = async (...more: string[]) =>
      (await run('pay', 'invite', 'Ada', '--role', 'administrator', '--config', 'desk.json', ...more)).stdout
    expect(await invite()).to.match(/^http:\/\/127\.0\.0\.1:7413\/join\/[\w-]{32}$/m)
    expect(await invite('--url', 'https://pay.example')).to.include('https://pay.example/join/')
  })

  it('approves on a page, and not by name alone, once somebody has a login (INV-PAY-8)', async () => {
    await writeFile(file('list.csv'), 'id,name,phone,amount\n1,Ann,0712345001,10\n')
    await run('pay', 'import', 'list.csv', '--provider', 'mobile-money', '--by', 'officer')
    const args = ['services/cli/src/main.ts', 'pay', 'serve', '--listen', '127.0.0.1:0', '--json']
    const env = { ...process.env, HOME: folder }
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'], env })
    const exit = once(child, 'exit')
    const { url } = JSON.parse(`${(await once(child.stdout, 'data'))[0]}`)
    const invited = await run('pay', 'invite', 'manager', '--url', url, '--json')
    const joined = await fetch(JSON.parse(invited.stdout).link, { method: 'POST', redirect: 'manual' })
    const headers = { cookie: joined.headers.getSetCookie()[0]?.split(';')[0] ?? '' }
    const byName = await run('pay', 'approve', '1', '--by', 'manager')
    expect([byName.status, JSON.parse(byName.stderr).code]).to.deep.equal([2, 'needs-login'])
    const [, proof = ''] = /name="proof" value="(\w+)"/.exec(await (await fetch(url, { headers })).text()) ?? []
    await fetch(`${url}/approve/1`, { method: 'POST', headers, body: new URLSearchParams({ proof }) })
    expect((await run('pay', 'send', '1')).status).to.equal(0)
    child.kill()
    expect(await exit).to.deep.equal([0, null])
    expect((await run('pay', 'export', 'all.csv')).stdout).to.equal('all.csv: 1 payment\n')
    expect((await run('pay', 'erase', '--older-than', '7y')).stdout).to.contain('No payout is older than')
  })

  async function startSandbox(name: string, ...more: string[]) {
    const args = ['services/cli/src/main.ts', 'pay', 'sandbox', file(name), '--listen', '0', '--json', ...more]
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] })
    const exit = once(child, 'exit')
    const [line] = await once(child.stdout, 'data')
    return { child, exit, url: `${JSON.parse(`${line}`).url}` }
  }

  it('runs a practice gateway that keeps text messages in a file', async () => {
    const { child, exit, url } = await startSandbox('sms', '--provider', 'sms')
    const message = { to: '+254712345650', text: 'Hello' }
    await fetch(url, { method: 'POST', body: new URLSearchParams(message) }).finally(() => child.kill('SIGTERM'))
    expect(await exit).to.deep.equal([0, null])
    expect(JSON.parse(await readFile(file('sms/phones.jsonl'), 'utf8'))).to.deep.equal(message)
  })

  it('runs a practice bank until it is stopped', async () => {
    const { child, exit, url } = await startSandbox('bank')
    expect(await (await fetch(`${url}/answers`)).json()).to.deep.equal({ answers: [] })
    await writeFile(file('bank.json'), JSON.stringify({ url }))
    const rows = ['1,Ann,0712345000,10', '2,Ben,0712345001,10', '3,Cleo,0712345009,10']
    await writeFile(file('list.csv'), ['id,name,phone,amount', ...rows].join('\n'))
    await run('pay', 'import', 'list.csv', '--provider', 'mobile-money', '--by', 'officer')
    const checked = await run('pay', 'check', '1', '--connection', 'bank.json', '--out', 'names.csv')
    expect(checked.stdout).to.contain('Names at the bank: 1 match, 1 nearly match, 1 do not match\nSee names.csv')
    expect(await readFile(file('names.csv'), 'utf8')).to.contain('2,Ben,,none\r\n3,Cleo,Cleo Junior,close')
    const approval = await run('pay', 'approve', '1', '--by', 'manager', '--dry-run')
    expect(approval.stdout).to.contain('1 do not match\nNext')
    await writeFile(file('our-bank.json'), JSON.stringify({ ...account, screening: 'bank.json' }))
    await writeFile(file('rent.csv'), `id,name,iban,amount\nC,Household,${iban(100)},5\nD,Household,${iban(111)},5`)
    await run('pay', 'import', 'rent.csv', '--provider', 'our-bank.json', '--by', 'officer')
    await run('pay', 'approve', '2', '--by', 'manager')
    const unclear = await run('pay', 'send', '2')
    expect([unclear.status, JSON.parse(unclear.stderr).code]).to.deep.equal([75, 'not-screened'])
    expect(existsSync(file('payments-2.xml'))).to.equal(false)
    await writeFile(file('rent-2.csv'), `id,name,iban,amount\nA,Household,${iban(200)},5\nB,Household,${iban(210)},5`)
    await run('pay', 'import', 'rent-2.csv', '--provider', 'our-bank.json', '--by', 'officer')
    await run('pay', 'approve', '3', '--by', 'manager')
    const sent = await run('pay', 'send', '3')
    expect(sent.stderr).to.contain('1 person on a list of sanctions: not paid')
    expect(sent.stdout).to.contain('payments-3.xml: 1 payment\n')
    child.kill('SIGTERM')
    expect(await exit).to.deep.equal([0, null])
    const wrong = await run('pay', 'sandbox', 'bank', '--days', '1.5')
    expect([wrong.status, JSON.parse(wrong.stderr).code]).to.deep.equal([2, 'bad-option'])
  })
})
