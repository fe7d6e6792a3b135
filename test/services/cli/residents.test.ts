import { readFileSync, statSync, writeFileSync } from 'node:fs'
import { formatCode, parseCode } from '@nexus/funding/residents/code'
import { readRegisterList } from '@nexus/funding/residents/list'
import { readSecret } from '@nexus/funding/residents/open'
import { registerCall } from '@nexus/funding/residents/register'
import { formatUtcSeconds } from '@nexus/kit/time'
import { prepareLoadResidents } from '@nexus/lib/actions/load-residents'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { type Address, toHex, zeroHash } from 'viem'
import { hasRegisterCode } from '../../../services/payments/src/payouts/passkeys/registers.ts'
import { type RoundsWorld, startRounds, UNIT } from './rounds-world.ts'

const DAY = 86_400
const {
  governor: clerk,
  reviewer,
  attester,
  people: [ana = expect.fail()],
  projects: [builder = expect.fail()],
} = accounts

describe("a letter's code", () => {
  it('is read however people type it', () => {
    const code = { id: 33, secret: 2n ** 100n - 32n }
    expect(formatCode(code)).to.equal('0011-ZZZZ-ZZZZ-ZZZZ-ZZZZ-ZZZ0')
    expect(parseCode(' oOlI zzzz–ZZZZzzzz-zzzz-zzzo\n')).to.deep.equal(code)
    for (const text of ['', '0011-ZZZZ', '0011-ZZZZ-ZZZZ-ZZZZ-ZZZZ-ZZZU']) expect(parseCode(text)).to.equal(null)
  })
})

describe("a city's list", () => {
  const read = (text: string) => readRegisterList(Buffer.from(text, 'latin1'), { encoding: 'windows-1252' }).residents

  it('may have a title, and names and addresses in parts', () => {
    const rows =
      'Resident_ID;Surname;First name;Street;House no;Postcode;Town\r\n0042;Müller;Zoë;Dyke Road;3;1234;Delta'
    for (const title of ['', 'Register 2027\r\n\r\n', 'Resident list\r\n'])
      expect(read(title + rows)).to.deep.equal([
        { person: '42', name: 'Zoë Müller', address: ['Dyke Road 3', '1234 Delta'] },
      ])
  })

  it('may number households, unless it also numbers persons', () => {
    expect(read('Household ID,Name\nH7,Ana\n')[0]?.person).to.equal('h7')
    expect(read('Household ID,Resident_ID,Name\nH7,1,Ana\n')[0]?.person).to.equal('1')
  })

  it('goes by identity cards only if it has no other number', () => {
    expect(read('ID No.,Name\n2100,Ana\n')[0]?.person).to.equal('2100')
    expect(read('ID No.,Household ID,Name\n2100,H7,Ana\n')[0]?.person).to.equal('h7')
  })

  it('is refused with a person twice, and takes no total for a person', () => {
    expect(() => read('person\n7\n007\n')).to.throw('line 3: the person is also on line 2')
    expect(() => read('person\n13\n00 00 13\n')).to.throw('line 3: the person is also on line 2')
    for (const total of ['Total,1', 'Total 1,'])
      expect(read(`person,name\n7,Ana\n${total}\n`), total).to.deep.equal(read('person,name\n7,Ana\n'))
  })

  it('is refused with one number in two spellings, and warns if they may be two people', () => {
    for (const rows of ['B-77,Mia Roy\nb77,mia roy', 'B/77,\nB.77,', '850101-12,Mia\n85010112,Mia'])
      expect(() => read(`person,name\n${rows}\n`), rows).to.throw('is likely the person on line 2')
    for (const rows of ['12-3,\n1-23,', 'B-77,Mia\nB77,Tom']) {
      const warnings: string[] = []
      const list = Buffer.from(`person,name\n${rows}\n`)
      const { residents } = readRegisterList(list, { onWarning: ({ message }) => warnings.push(message) })
      expect(residents).to.have.length(2)
      expect(warnings.join()).to.include('may be the person on line 2')
    }
  })
})

describe("a clerk's ordinary mistakes", () => {
  let world: RoundsWorld
  let register: Address
  let round: Address
  let start: number
  let code: string

  function write(name: string, text: string): string {
    writeFileSync(world.file(name), text)
    return world.file(name)
  }
  const list = (from: number, to = 20) =>
    write(
      'list.csv',
      `person,name\n${Array.from({ length: to + 1 - from }, (_, n) => `${from + n},<b>Ana</b>`).join('\n')}`,
    )
  const secret = () => ['--secret', world.file('secret')]
  async function run(...args: string[]) {
    const ran = await world.nexus(clerk, 'residents', ...args, ...world.on, '--key-env', 'THE_KEY', '--yes', '--json')
    return ran.status === 0 ? ran.json() : ran.error()
  }
  const load = (file: string) => run('load', register, file, ...secret())
  const spent = async () => BigInt((await world.look('residents', 'show', register)).json().credits[0].spentAssets)

  async function openRound(): Promise<Address> {
    start = await world.clock.nowSeconds()
    const names = ['applyUntil', 'contributeFrom', 'contributeUntil', 'reviewUntil', 'payoutUntil']
    const times = Object.fromEntries(names.map((name, n) => [name, formatUtcSeconds(start + (n + 1) * DAY)]))
    const terms = { version: 1, asset: 'nxUSD', variant: 'linear', gate: register, reviewer: reviewer.address }
    const file = write('terms.json', JSON.stringify({ ...terms, ...times, metadataURI: 'data:,' }))
    return (await world.act(clerk, 'round', 'open', file)).json().effects.round
  }

  before(async () => {
    world = await startRounds()
  })
  after(() => world.stop())

  it('open, enrol and fund nothing twice', async () => {
    const open = () => run('open', '--treasury', clerk.address, '--council', reviewer.address, ...secret())
    register = (await open()).register
    expect(await open()).to.include({ register, sent: false })
    expect(statSync(world.file('secret')).mode & 0o777).to.equal(0o600)
    for (const sent of [true, false]) expect(await load(list(1))).to.include({ sent })
    round = await openRound()
    const before = await world.balance(clerk.address)
    for (const each of ['5', '10', '10']) await run('credits', round, '--each', each, '--worth', '1 nxUSD', '--fund')
    expect(before - (await world.balance(clerk.address))).to.equal(200n * UNIT)
  })

  it('warn of one number in two spellings, also by the SDK', async () => {
    const { warnings } = await prepareLoadResidents(world.rpc.client, {
      manifest: world.manifest,
      account: clerk.address,
      register,
      secret: readSecret(world.file('secret')),
      persons: ['B-77', 'b77', 'B-78'],
      maxLeavers: 20,
    })
    expect(warnings).to.deep.equal(['"b-77" and "b77" may be one person: if so, list her once'])
  })

  it('need no setting of a gas payer, which knows a register by its code', async () => {
    const known = [register, round, clerk.address].map(one => hasRegisterCode(world.rpc.client, one))
    expect(await Promise.all(known)).to.deep.equal([true, false, false])
  })

  it('remove nobody by a partial list or another secret', async () => {
    expect(await load(list(21, 22))).to.include({ code: 'too-many-leavers' })
    expect(await run('load', register, list(1), '--secret', write('other', zeroHash))).to.include({
      code: 'wrong-secret',
    })
    expect(await run('load', round, list(1), ...secret())).to.include({ code: 'no-such-register' })
  })

  it('do not void a replacement that is in the post', async () => {
    for (const sent of [true, false])
      expect(await run('replace-letter', register, '001', ...secret())).to.include({ sent })
    const out = world.file('letters.html')
    await world.look(
      'residents',
      'letters',
      register,
      list(1),
      '--site',
      'https://delta.example',
      '--out',
      out,
      ...secret(),
    )
    const page = readFileSync(out, 'utf8')
    expect(page.match(/<svg/g)).to.have.length(20)
    expect(page).to.include('&lt;b&gt;Ana').and.not.include('<b>')
    code = /<code>(.*?)</.exec(page)?.[1] ?? ''
    const dossier = ['--dossier-hash', `0x${'11'.repeat(32)}`]
    await world.act(builder, 'round', 'apply', round, ...dossier, '--uri', 'data:,')
    await world.act(reviewer, 'round', 'accept', round, builder.address, ...dossier, '--reason', 'Needed')
    await world.clock.moveTo(start + 2 * DAY)
    for (const choice of ['0=10', '0=7']) await world.act(ana, 'residents', 'vote', round, choice, '--code', code)
    expect(await spent()).to.equal(7n * UNIT)
  })

  it('leave no ballot wrong once an interrupted list is loaded again', async () => {
    for (const hasLeft of [true, false]) {
      await world.rpc.send(clerk, registerCall(register, 'setLeft', [[parseCode(code)?.id ?? 0], hasLeft]))
      for (const sent of [true, false]) expect(await load(list(hasLeft ? 2 : 1))).to.include({ sent })
      expect(await spent()).to.equal(hasLeft ? 0n : 7n * UNIT)
    }
  })

  it('are told when a removal comes too late for a round', async () => {
    await world.clock.moveTo(start + 3.5 * DAY)
    expect((await load(list(2))).effects.warnings.join()).to.include('still counts')
  })

  it('are told of letters without a name', async () => {
    const flags = ['--site', 'https://delta.example', '--out', world.file('nameless.csv'), ...secret()]
    const written = await world.look(
      'residents',
      'letters',
      register,
      write('names.csv', 'person,name\n2,\n3,Ben'),
      ...flags,
    )
    expect(written.json()).to.include({ letters: 2, withoutName: 1 })
  })

  it('cost nothing if no project was accepted in time', async () => {
    const before = await world.balance(clerk.address)
    const empty = await openRound()
    await world.act(clerk, 'round', 'fund', empty, '500 nxUSD')
    expect(await run('credits', empty, '--each', '1', '--worth', '1 nxUSD', '--fund')).to.include({ sent: true })
    await world.clock.moveTo(start + 2 * DAY)
    await world.act(ana, 'round', 'refund-pool', empty, clerk.address)
    await world.act(ana, 'residents', 'return-credits', empty)
    expect(await world.balance(clerk.address)).to.equal(before)
  })

  it('end with a new clerk, if she loses her key', async () => {
    await world.act(reviewer, 'residents', 'set-clerk', register, attester.address)
    expect((await load(list(1))).details).to.include({ reason: 'Residents_NotClerk' })
    await world.act(attester, 'residents', 'load', register, list(1), ...secret())
  })

  it('are shown for attested wallets too, and revoked on request', async () => {
    const { gate } = (
      await world.act(attester, 'round', 'gate', '--attester', attester.address, '--threshold', '1')
    ).json()
    const wallet = (n: number) => toHex(10n ** 40n + BigInt(n), { size: 20 })
    async function attest(wallets: Record<number, number>, ...flags: string[]): Promise<string[]> {
      const rows = Object.entries(wallets).map(([person, n]) => `${person},${wallet(n)}`)
      const file = write('wallets.csv', ['person,account', ...rows].join('\n'))
      const { effects } = (await world.act(attester, 'round', 'attest', gate, '--list', file, ...flags)).json()
      return effects.unlisted.map(({ account }: { account: string }) => account)
    }
    const nonce = await world.rpc.client.getTransactionCount(attester)
    await attest({ 1: 1, 2: 2, 3: 3 }, '--no-index')
    expect(await world.rpc.client.getTransactionCount(attester)).to.equal(nonce + 1)
    expect(await attest({ 1: 9, 3: 3 })).to.deep.equal([1, 2].map(wallet))
    await attest({ 1: 9, 3: 3 }, '--revoke-unlisted')
    expect(await attest({ 1: 9, 3: 3, 4: 4 })).to.deep.equal([])

    // The first list brings no revoked account back. Only attesting it alone does.
    const first = write('first.csv', `person,account\n1,${wallet(1)}\n2,${wallet(2)}\n3,${wallet(3)}`)
    const words = ['round', 'attest', gate, '--list', first, ...world.on, '--key-env', 'THE_KEY', '--yes', '--json']
    const old = (await world.nexus(attester, ...words)).json()
    expect([old.sent, old.effects.removed]).to.deep.equal([false, [1, 2].map(wallet)])
    await world.act(attester, 'round', 'attest', gate, wallet(2), '--person', '2')
    expect((await world.nexus(attester, ...words)).json().effects.removed).to.deep.equal([wallet(1)])
  })

  it('are not attested again by a list after a revocation by ID, whatever else the account has', async () => {
    const { gate } = (
      await world.act(attester, 'round', 'gate', '--attester', attester.address, '--threshold', '1')
    ).json()
    const wallet = (n: number) => toHex(10n ** 42n + BigInt(n), { size: 20 })
    const attest = (...words: string[]) => world.act(attester, 'round', 'attest', gate, '--no-index', ...words)
    const rows = [21, 22, 23].map(n => `${n},${wallet(n)}`)
    await attest(wallet(22), '--person', '99') // her number was mistyped at first
    const { attested } = (await attest('--list', write('by-id.csv', ['person,account', ...rows].join('\n')))).json()
    for (const { attestation } of attested.slice(0, 2)) await world.act(attester, 'round', 'revoke', gate, attestation)
    const longer = write('by-id.csv', ['person,account', ...rows, `24,${wallet(24)}`].join('\n'))
    const again = (await attest('--list', longer)).json()
    expect(again.effects.removed).to.deep.equal([21, 22].map(wallet))
    const isAttested = again.attested.map((one: { attestation: string | null }) => one.attestation !== null)
    expect(isAttested).to.deep.equal([false, false, true, true])
  })

  it('keep the wallet that replaced a lost one, when an old list is sent again', async () => {
    const { gate } = (
      await world.act(reviewer, 'round', 'gate', '--attester', reviewer.address, '--threshold', '1')
    ).json()
    const wallet = (n: number) => toHex(10n ** 41n + BigInt(n), { size: 20 })
    const old = write('old.csv', `person,account\n1,${wallet(1)}\n2,${wallet(2)}`)
    const attest = (...words: string[]) => world.act(reviewer, 'round', 'attest', gate, '--no-index', ...words)
    await attest('--list', old)
    await world.act(reviewer, 'round', 'revoke', gate, wallet(1))
    await attest(wallet(11), '--person', '1')
    await attest(wallet(12), '--person', '2') // her first wallet was not revoked
    await attest(wallet(3), '--person', '3')

    const key = [...world.on, '--key-env', 'THE_KEY', '--dry-run']
    const { stderr } = await world.nexus(reviewer, 'round', 'attest', gate, '--list', old, ...key)
    expect(/add --revoke-unlisted:\n((?: {2}0x\w+\n)+)/.exec(stderr)?.[1]?.trim()).to.equal(wallet(3))
    expect(stderr).to.include(`${wallet(11)} in place of ${wallet(1)}`)
    expect(stderr).to.include(`${wallet(12)} in place of ${wallet(2)}`)

    // The old wallet of the second donor is valid, but she may have lost it too.
    const { effects } = (await attest('--list', old, '--revoke-unlisted')).json()
    expect(effects.unlisted.map(({ account }: { account: string }) => account)).to.deep.equal([wallet(3)])
    const alone = await world.nexus(reviewer, 'round', 'attest', gate, wallet(11), '--person', '1', ...key)
    expect(alone.stderr).to.include('1, of whom 1 have a valid attestation already')
  })
})
