import { planDocument } from '@nexus/actions/documents'
import { accounts } from '@nexus/practice/local/accounts'
import { serveWebApplication } from '@nexus/practice/local/web-application'
import { createLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import type { Browser } from 'playwright-core'
import { type Hex, keccak256, stringToBytes } from 'viem'
import { requireOwnSignals } from '../../services/cover/src/playbooks/pool-signals.ts'
import { ADOPTION, formatProposal } from '../../services/governance/src/rail/file/proposals.ts'
import { type RailsWorld, railFile, startRails, terms } from '../services/cli/rail-world.ts'
import { catalogue, city, resolve } from '../services/cover/playbooks/city.ts'
import { barriers, isTooWide } from './support/barriers.ts'
import { launchChromium } from './support/chromium.ts'
import { builtPages } from './support/recorded-run.ts'
import { phone } from './support/screens.ts'

const { underwriter: insurer, holders } = accounts
const OTHER = /pays on other signals than those of the rail.s file: .?village-rain.?\. The chain checks only the model/

describe('a drought pool, on a rail whose file is about floods', () => {
  const file = { ...railFile, version: 2, charter: 'charter.md', budget: { amount: '1000 nxUSD' } }
  const book = resolve(city)
  let world: RailsWorld
  let browser: Browser | null
  let web: Awaited<ReturnType<typeof serveWebApplication>>
  let poolId: Hex
  let adoption: string
  let endorsement: string

  before(async () => {
    world = await startRails('2018-01-01T00:00:00Z')
    await world.save('charter.md', 'Each ward has one vote.')
    await world.act(insurer, 'registry', 'propose', '--pack', 'drought', '--model', 'dry-spell')
    await world.decide(
      ...'registry certify dry-spell --cl 2 --eql 3 --expires 2019-01-01 --reason ok --as-calls'.split(' '),
    )
    await world.decide('rail', 'open', '--terms', await world.save('rail.json', { ...file, packs: ['drought'] }))
    const offers = [{ terms, premiumPercent: 10 }]
    const pool = { version: 1, asset: 'nxUSD', startsAt: '2018-02-20T00:00:00Z', complaintBond: '0', offers }
    ;({ poolId } = (
      await world.act(
        insurer,
        'pool',
        'create',
        '--skip-rehearsal',
        '--allow-unmeasured',
        await world.save('pool.json', pool),
      )
    ).json().effects)
  })
  after(() => Promise.all([browser?.close(), web?.stop(), world?.stop()]))

  async function propose(description: string, ...args: string[]) {
    const draft = ['--description', description, '--out', world.file('proposal.json')]
    return (await world.act(holders[0], 'rail', ...args, ...draft)).json().effects
  }
  async function pass(proposalId: string): Promise<string> {
    await world.railNumber(1).queue(proposalId)
    await world.railNumber(1).execute(proposalId)
    return proposalId
  }

  it('is refused by the plan, and can be endorsed only with a warning', async () => {
    const network = { client: world.rpc.client, manifest: world.manifest }
    expect(await requireOwnSignals(network, catalogue, book, poolId).catch(error => error.code)).to.equal(
      'other-signal',
    )
    await requireOwnSignals(network, catalogue, resolve({ signals: { rain: { history: 'Village rain.csv' } } }), poolId)

    const pools = {
      flood: { subsidy: '100 nxUSD', seller: insurer.address, salesFrom: '03-01', complaintBond: '0 nxUSD' },
    }
    const { features: _, ...resolved } = book
    const bytes = stringToBytes(JSON.stringify({ ...file, version: 3, year: 2018, pools, ...resolved }))
    for (const call of await planDocument(network, 'the file', bytes)) await world.rpc.send(insurer, call)
    const motions = [{ key: ADOPTION, text: 'adopt the flood programme' }]
    const text = formatProposal({ title: 'Floods', motions, notes: [], fileHash: keccak256(bytes) })
    const { proposalId } = await propose(text, 'fee', '0')
    expect(`${(await propose('Before', 'endorse', poolId)).warnings}`).to.include('has no file with signals')
    adoption = await pass(proposalId)
    const proposed = await propose('After', 'endorse', poolId)
    expect(`${proposed.warnings}`).to.match(OTHER)
    endorsement = await pass(proposed.proposalId)
  })

  it('is warned of on each page, and the file is shown in words', async function () {
    browser = await launchChromium()
    if (!browser) {
      console.log('skipped: the web pages need Chromium')
      return this.skip()
    }
    web = await serveWebApplication({
      log: createLog('web pages', 'silent'),
      folder: await builtPages(),
      config: { rpcUrls: [world.chain.url], manifest: world.manifest, relayers: [] },
      listen: { host: '127.0.0.1', port: 0 },
    })
    const page = await (await browser.newContext({ ...phone, locale: 'en-KE' })).newPage()
    const siren = 'when 2 gauges of river reach 3.50 m'
    for (const [place, ...texts] of [
      ['rail/1', OTHER, siren, 'adopt the flood programme'],
      [`pool/${poolId}`, OTHER],
      [`proposal/1/${endorsement}`, OTHER],
      [`proposal/1/${adoption}`, siren, / · Adopt the rail’s first file/],
    ] as const) {
      await page.goto('about:blank')
      await page.goto(`${web.url}/#/${place}`)
      for (const text of texts) await page.getByText(text).waitFor()
      expect([await isTooWide(page), await barriers(page)], place).to.deep.equal([false, []])
    }
  })
})
