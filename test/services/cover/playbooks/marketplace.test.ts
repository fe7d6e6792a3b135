import { createHash } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { openPack } from '@nexus/cover/marketplace/archive'
import { findModels, findModelsToDisable } from '@nexus/governance/rail/models'
import { feedSpecSchema } from '@nexus/kit/feed'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { commandText, withCommandWords } from '../../../../services/cli/src/shared/remedies.ts'
import { listOtherDatasets } from '../../../../services/cover/src/playbooks/feed-signals.ts'
import { loadPlaybooks } from '../../../../services/cover/src/playbooks/load.ts'
import { type StaticHost, staticHost } from '../../../support/static-host.ts'
import { type RecordsWorld, startRecords } from '../../cli/records.ts'
import { lakeFiles, lakeTable, toZip } from '../../evidence/marketplace/fixture.ts'
import { catalogue, context, loan, offer, parse, site } from './city.ts'

const { governor, sponsor: author } = accounts
const notice = { kind: 'notice', cover: 'low-lake', clause: 'credit-line' }
const fragment = {
  triedOn: 'the north gauge since 2015',
  signals: { lake: { asks: { 'feed.gauge': 'Which gauge?' } } },
  playbooks: { 'low-lake': { signal: 'lake', season: '06-01..06-30' }, 'lake-notice': notice },
}
const zipWith = (change: object) => toZip(lakeFiles(pack => Object.assign(pack, { rail: { ...fragment, ...change } })))

describe("a stranger's sector pack", () => {
  it('names no payee, key, recipient, file or subsidy', () => {
    const ofPlaybook = {
      payees: 'a.csv',
      signer: loan.signer,
      lender: 'Me',
      subsidyPercent: 100,
      ask: [],
      loadings: {},
    }
    for (const [field, value] of Object.entries(ofPlaybook))
      expect(() => openPack(zipWith({ playbooks: { a: { ...notice, [field]: value } } }), null)).to.throw(
        `unknown field "${field}"`,
      )
    const ofSignal = { gauges: { a: site(1) }, trustsOneSigner: true, history: 'a.csv', receivers: [] }
    for (const [field, value] of Object.entries(ofSignal))
      expect(() => openPack(zipWith({ signals: { lake: { [field]: value } } }), null)).to.throw(
        `unknown field "${field}"`,
      )
  })

  it('is refused if no rail could use it', () => {
    for (const [playbook, problem] of [
      [{ signal: 'lake' }, 'a cover has the name of a template'],
      [{ ...notice, cover: 'high-lake' }, 'must name a template'],
      [{ kind: 'plan', signal: 'sea' }, 'must name a signal'],
      [{ ...notice, asks: { levels: 'How high?' } }, 'cannot have or ask for "levels"'],
    ] as const)
      expect(() => openPack(zipWith({ playbooks: { a: playbook } }), catalogue)).to.throw(problem)
  })
})

describe('sector packs and the registry (long)', () => {
  let world: RecordsWorld
  let web: StaticHost
  before(async () => {
    world = await startRecords({ start: '2027-01-01T00:00:00Z' })
    web = await staticHost(world.file(''))
  })
  after(() => Promise.all([world?.stop(), web?.close()]))
  const network = () => ({ client: world.rpc.client, manifest: world.manifest })
  const certify = (name: string, until = '2027-12-31') =>
    world.act(governor, 'registry', 'certify', name, ...`--cl 1 --eql 1 --expires ${until} --reason ok`.split(' '))
  const problemOf = (work: Promise<unknown>) =>
    work.then(
      () => 'none',
      error => error.message,
    )

  it("a certified pack asks for its values, is pinned, and sells with its author's share", async () => {
    const zip = zipWith({})
    writeFileSync(world.file('lakes.zip'), zip)
    writeFileSync(world.file('north.csv'), lakeTable('2027-01-01'))
    await world.act(author, 'pack', 'publish', world.file('lakes.zip'), '--uri', `${web.url}/lakes.zip`)
    const name = 'lakes@1.0.0'
    const playbooks = { 'low-lake': { pays: '4 m: 0 %, 3 m: 100 %', limit: '1000 USD' }, 'lake-notice': loan }
    function load(gauge?: string, hash?: string) {
      const lake = { history: 'north.csv', settings: { value: 'level' }, feed: gauge && { gauge } }
      return loadPlaybooks(network(), catalogue, parse({ packs: [{ name, hash }], signals: { lake }, playbooks }))
    }
    expect(await problemOf(load('north'))).to.include('is proposed')
    await certify(name)
    expect(await problemOf(load())).to.equal('signals.lake.feed.gauge is missing. Which gauge?')
    expect(await problemOf(load('north', site(1)))).to.include('the file pins')

    const { book, notes } = await load('north')
    const hash = `0x${createHash('sha256').update(zip).digest('hex')}`
    expect([book.packs, notes]).to.deep.equal([[{ name, hash }], [`The pack ${name} was tried on ${fragment.triedOn}`]])
    const feed = feedSpecSchema.parse((await offer(world.file(''), book, 'low-lake')).offers[0]?.terms?.feed)
    expect(feed.datasetVersion).to.match(/author=200$/)
    await world.clock.moveBy(400 * 86_400)
    const later = await load('south', hash)
    expect(later.warnings[0], 'the rest of the file still works').to.include('its covers cannot be sold')
    const others = [book, later.book].map(one => listOtherDatasets({ ...context, catalogue }, one, feed).length)
    expect(others).to.deep.equal([0, 1])
  })

  it('a sector is enabled by its name, once the command that its refusal names has run', async () => {
    for (const sector of ['flood', 'energy']) {
      const advice = await findModels(network(), sector).catch(error => withCommandWords(error).message)
      const [, command = '', model = ''] = /`nexus (.* (\S+))`/.exec(advice) ?? []
      const { componentId } = (await world.act(author, ...command.split(' '))).json().effects
      await certify(model, '2028-12-31')
      expect(await findModels(network(), sector)).to.deep.equal([componentId])
    }
    const warnings: string[] = []
    expect(await findModels(network(), 'climate', advice => warnings.push(commandText(advice)))).to.have.length(2)
    expect(`${warnings}`).to.include('storm-pressure')
  })

  it('disabling a pack takes its own model before one that other packs share', async () => {
    const shared = await findModels(network(), 'flood')
    const proposed = await world.act(author, 'registry', 'propose', '--pack', 'flood', '--model', 'river-level')
    const own = proposed.json().effects.componentId
    await certify('river-level', '2028-12-31')
    const warnings: string[] = []
    const warn = (text: string) => warnings.push(text)
    expect(await findModelsToDisable(network(), 'flood', [...shared, own], warn)).to.deep.equal([own])
    expect(await findModelsToDisable(network(), 'flood', shared, warn)).to.deep.equal(shared)
    expect(`${warnings}`).to.match(/expression stays enabled.*also lose the endorsement/)
  })

  it('only what is not installed needs a bill of materials', async () => {
    await world.act(author, 'registry', 'propose', '--pack', 'heat')
    const own = ['--kind', 'model', '--content', site(1), '--name', 'mine', '--component-version', '1.0.0']
    const run = await world.nexus(author, 'registry', 'propose', ...own, ...world.on, '--key-env', 'THE_KEY', '--yes')
    expect(run.stderr).to.include('add --sbom and --uri')
    const propose = [
      'registry',
      'propose',
      ...own,
      '--uri',
      'ipfs://it',
      '--sbom',
      world.file('sbom.json'),
      ...world.on,
    ]
    for (const [sbom, isEmpty] of [
      [{}, true],
      [{ bomFormat: 'CycloneDX', components: [{ name: 'zod' }] }, false],
    ] as const) {
      writeFileSync(world.file('sbom.json'), JSON.stringify(sbom))
      const { status, stderr } = await world.nexus(author, ...propose, '--key-env', 'THE_KEY', '--dry-run')
      expect([status, stderr.includes('names no component')]).to.deep.equal([0, isEmpty])
    }
  })
})
