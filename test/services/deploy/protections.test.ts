import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { draftSafes } from '@nexus/deploy/apply/draft'
import { parseNetworkFile } from '@nexus/deploy/apply/network-file'
import { countDisputeBonds } from '@nexus/deploy/apply/schema'
import { planProtections } from '@nexus/deploy/apply/steps/protections'
import { planSourceKeys } from '@nexus/deploy/apply/steps/source-keys'
import { checkProtections } from '@nexus/deploy/doctor/protections'
import { expect } from 'chai'
import { getAddress, toHex } from 'viem'

/** As the release of format version 8 wrote it: for a development chain, and with `"disputes": 1`. */
const stored = JSON.parse(readFileSync(path.join(import.meta.dirname, 'stored/apply/network.json'), 'utf8'))
const person = (n: number) => getAddress(toHex(n + 100, { size: 20 }))
const real = { chain: { ...stored.chain, id: 8_453 } }
const feed = { url: 'https://api.example/rain', period: 'day' }
const twoFeeds = { feeds: { rain: feed, heat: feed } }
const alerts = { webhook: { urlFile: 'hook' } }
const s3 = { url: 'https://s3.example/backups', region: 'eu-west-1', credentialsFile: 's3.json' }
const backup = { s3, keyFile: 'backup.key' }
const { admin } = draftSafes([1, 2, 3].map(person), [])
const officer = { address: person(9), owners: [person(4), admin.address], threshold: 1, recoverable: true }
const coOwned = { admin: admin.address, safes: { admin, 'officer-1': officer } }

describe("a network's protections", () => {
  let root: string
  beforeEach(() => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-protections-'))
  })
  afterEach(() => rmSync(root, { recursive: true }))

  const parse = (changes: object) => parseNetworkFile({ ...stored, ...changes }, 'network.json')
  function write(name: string, content: object): void {
    mkdirSync(path.dirname(path.join(root, name)), { recursive: true })
    writeFileSync(path.join(root, name), JSON.stringify(content), { mode: 0o600 })
  }
  /** Returns the warnings, or the refusal. */
  const plan = (changes: object, { contracts, lock } = { contracts: {}, lock: {} }) =>
    planProtections({ file: parse(changes), fileName: 'network.json', contracts, folder: { lock } }).then(
      items => items.map(({ text }) => text),
      error => `${error.code} ${error.message}`,
    )

  it('include alerts and backups on a real chain, unless the file declines them', async () => {
    expect(await plan(real)).to.match(/^bad-network .*add "alerts".*add "backup"/)
    expect(await plan({ ...real, alerts })).to.match(/^bad-network .*add "backup"/)
    expect(await plan({ ...real, declines: ['backup'] })).to.match(/^bad-network .*add "alerts"/)
    const helm = { run: 'helm', site: { url: stored.site.url }, alerts }
    for (const enough of [{ alerts, backup }, { declines: ['alerts', 'backup'] }, helm])
      expect(await plan({ ...real, ...enough })).to.deep.equal([])
    expect(await plan({}), 'on a development chain').to.deep.equal([])
    const shown = await plan({ site: { url: 'https://cover.example' } })
    expect(shown, 'whose site is public').to.be.an('array').with.length(2)
  })

  it('include a dispute for each feed', async () => {
    const funding = { gas: stored.funding.gas }
    const counts = [{ funding }, { funding, ...twoFeeds }, twoFeeds].map(one => countDisputeBonds(parse(one)))
    expect(counts).to.deep.equal([1, 2, 1])
    expect(await plan({ funding, ...twoFeeds })).to.deep.equal([])
    expect(await plan(twoFeeds)).to.match(/^bad-network .*remove funding.disputes/)
  })

  it('keep the admin from signing alone for an officer', async () => {
    const safes = draftSafes([1, 2, 3].map(person), [[person(4)], [person(5), person(6)]])
    expect(safes['officer-1']).to.deep.include({ owners: [person(4)], threshold: 1, recoverable: true })
    expect(safes['officer-2']).to.deep.include({ owners: [person(5), person(6), admin.address], threshold: 2 })
    expect(await plan({ admin: admin.address, safes })).to.deep.equal([])
    expect(await plan(coOwned)).to.match(/^bad-network .*take the admin out of safes.officer-1.owners/)
  })

  it('stop no network that is applied or begun, whose doctor names what it lacks', async () => {
    const payments = { connection: 'pawapay.json', purpose: 'Cover', rate: '129' }
    const lacking = { ...real, ...twoFeeds, ...coOwned, payments }
    for (const contracts of [undefined, {}])
      expect(await plan(lacking, { contracts, lock: { fixed: {} } }))
        .to.be.an('array')
        .with.length(3)
    expect(checkProtections(root), 'without a network file').to.deep.equal([])
    write('network.json', { version: 2, preset: 'testnet' })
    expect(checkProtections(root), 'with the parameters of `nexus deploy`').to.deep.equal([])
    write('network.json', { ...stored, ...lacking })
    write('network.lock.json', { version: 1 })
    write('node/node.json', {})
    write('pawapay.json', { url: 'https://pawapay.example', pawapay: {} })
    const checks = () => checkProtections(root).map(({ check }) => check)
    expect(checks()).to.deep.equal(['alerts', 'backup', 'disputes', 'officers', 'members'])
    write('network.json', { ...stored, ...real, alerts, backup, payments })
    write('pawapay.json', { url: 'https://pawapay.example', pawapay: { companyName: 'Mutual' } })
    expect(checks()).to.deep.equal([])
  })

  it("keep a key out of a dataset's address, unless it is public or operators have it already", async () => {
    const rain = {
      kind: 'pinned',
      path: 'rain.csv',
      url: 'https://api.example/rain?access_key=sesame',
      licence: 'none',
    }
    const fileName = path.join(root, 'network.json')
    const check = (source: object) =>
      planSourceKeys({ file: parse({ sources: { rain: source } }), fileName, hasNode: true }).catch(String)
    expect(await check(rain)).to.include('the value of "access_key" looks like a key')
    expect(await check({ ...rain, public: ['sesame'] })).to.deep.equal([])
    write('node/node.json', { roles: { one: ['relayer', '--config', 'one.json'] } })
    write('node/one.json', { sources: { rain } })
    expect(await check(rain)).to.deep.equal([])
  })

  it("leave the query of a median's address to the feed's own check", () => {
    const url = ['a', 'b', 'c'].map(host => `https://${host}.example/rates?symbol=USD`)
    expect(() => parse({ feeds: { rate: { url: url.with(2, { url: url[2] }), period: 'day' } } })).not.to.throw()
  })
})
