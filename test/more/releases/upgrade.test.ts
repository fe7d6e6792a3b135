/** The drill: the fifth release's programme is upgraded in mid-season, by the manual. The tests continue each other; the deep ones run its node. */

import { appendFileSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { feedFeesAbi } from '@nexus/chain/abi/FeedFees'
import { type Manifest, readManifest } from '@nexus/chain/manifest'
import { mergeSettings, type Settings } from '@nexus/deploy/apply/overlay'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { findGenerations } from '@nexus/lib/find-generations'
import { checkPayout, getPool, getPools } from '@nexus/lib/index'
import { expect } from 'chai'
import { createPublicClient, custom, type Hex } from 'viem'
import { launchChromium } from '../../dapp/support/chromium.ts'
import { type Observer, observe } from '../../releases/programme/observe.ts'
import { openProgramme, type Programme } from '../../releases/programme/open.ts'
import { NODE_PORT } from '../../releases/programme/ports.ts'
import { releaseNamed } from '../../releases/releases.ts'
import { openAssistant } from '../../support/assistant.ts'
import { WITHIN_MS } from '../../support/process.ts'

const page = readFileSync('docs/how-to/brake.md', 'utf8')
const USD = 1_000_000n
const NEW_BRIDGE = `--bridge http://127.0.0.1:${NODE_PORT + 112} --token-file node/generation-2/payments/sales.token`
type Plan = Record<'changes' | 'waits' | 'warnings', string[]> & { provider: string }

describe('an upgrade of the fifth release’s programme', function () {
  this.bail(true)
  let programme: Programme
  let observer: Observer
  let old: Manifest
  let start: { number: bigint; timestamp: bigint }

  const at = (name: string) => path.join(programme.folder, name)
  const edit = (name: string, changes: Settings, to = name) =>
    writeFileSync(at(to), JSON.stringify(mergeSettings(JSON.parse(programme.read(name)), changes)))
  const now = async () => Number((await observer.rpc.client.getBlock()).timestamp)
  /** Runs the page's last command that has these words. */
  function follow<T>(words: string, signer?: string): Promise<T> {
    const line = page.split('\n').findLast(one => one.startsWith('nexus ') && one.includes(words)) ?? expect.fail(words)
    return programme.run<T>(`${line.slice('nexus '.length)}${signer ? ' --yes' : ''}`, signer)
  }
  const apply = () => follow<{ done: string[]; left: Plan }>('deploy apply', 'ADMIN')

  async function inNewBook(line: string, signer?: string): Promise<void> {
    const home = programme.expand('$NEXUS_HOME')
    programme.env['NEXUS_HOME'] = `${home}/generation-2`
    await programme.run(line, signer)
    programme.env['NEXUS_HOME'] = home
  }

  async function vote(calls: string, seats: number): Promise<void> {
    const { env } = programme
    env['SEAT'] = '0'
    env['DECISION'] = (await follow<{ effects: { decisionId: string } }>(calls, 'SEAT0')).effects.decisionId
    for (let seat = 0; seat < seats; seat++) {
      env['SEAT'] = `${seat}`
      await follow('nvm vote', `SEAT${seat}`)
    }
  }
  async function executeOnDay(day: number): Promise<void> {
    // Each day leaves an hour for the commands.
    await programme.run(`clock ${formatUtcSeconds(Number(start.timestamp) + day * (DAY + 3_600))}`)
    await follow('nvm execute', 'SEAT0')
  }

  before(async () => {
    programme = await openProgramme(releaseNamed('v5'))
    observer = observe(programme)
    // Twice the services share one practice chain, which cannot answer each of them every second.
    const chain = { pollMs: 3_000, idleMs: 12_000, timeoutMs: 120_000 }
    const services = ['relayer', 'observatory', 'keeper', 'payments', 'payment-member']
    edit('network.json', { settings: Object.fromEntries(services.map(name => [name, { chain }])) })
    old = readManifest(at('manifest.json'))
    start = await observer.rpc.client.getBlock()
    await programme.run('report supervisor --from 2027-01-01 --to 2027-06-01 --out before')
  })
  after(() => programme?.close())

  it('deploys the successors, names what it costs, and changes no manifest before the vote', async () => {
    edit('network.json', JSON.parse(/```json\n(.*)/.exec(page)?.[1] ?? ''))
    const { left } = await apply()
    expect(left.changes).to.deep.equal([])
    expect(left.warnings.join('\n'))
      .to.match(/not today's: EvidenceRegistry \(fifth release\).*RoundFactory.*PayoutRuns \(missing\)/)
      .and.to.match(
        /stay through an upgrade.*: ComponentRegistry \(ninth release\), CompetenceCredentials \(fifth release\)$/m,
      )
      .and.to.match(/8 arbiters keep their credentials.*: 4000 nxUSD of their own/)
      .and.to.include('pools and facilities have no brake')
    // The flood cover ends last. A notice takes 180 days, and the liability 60.
    expect(left.waits.join()).to.match(
      /until 2027-10-01.*open covers: 5.*in flight: 21.*two bonds at least until 2028-05-28/,
    )
    expect(readManifest(at('manifest.json')).registry).to.equal(old.registry)
    await vote('decisions/upgrade.json', 5)
  })

  it('pays the payments in flight while the seats wait (deep)', async () => {
    const { orders, inFlight } = programme.facts
    await follow('deploy verify')
    await programme.startNode()
    await programme.run('fiat approve signed.json --yes', 'MANAGER')
    await observer.expectPaid(orders.length + inFlight.signed)
  })

  it('posts second bonds once, also if the record of the successors is lost', async () => {
    await executeOnDay(7)
    renameSync(at('generation-2'), at('lost'))
    const { left } = await apply()
    expect(left.changes).to.deep.equal([])
    programme.env['NEW_SELLER'] = left.provider
    const manifest = readManifest(at('manifest.json'))
    const { governance, rails, commons, registries, devices } = old
    expect(manifest).to.deep.include({ governance, rails, commons, registries, devices })
    expect(manifest.earlier?.[0]).to.deep.include({ ...old, publicStores: manifest.publicStores })
    for (const { operatorBonds } of [old, manifest])
      expect(await observer.readBalance(`${operatorBonds}`)).to.equal(40_000n * USD)
    await vote('decisions/committee.json', 4)
    await executeOnDay(9)
  })

  it('INV-UP-1: gives old contracts no role, and new ones none over old money', async () => {
    const manager = { address: old.accessManager, abi: accessManagerAbi, fromBlock: 0n, strict: true } as const
    const grants = await observer.rpc.client.getContractEvents({ ...manager, eventName: 'RoleGranted' })
    const functions = await observer.rpc.client.getContractEvents({
      ...manager,
      eventName: 'TargetFunctionRoleUpdated',
    })
    const isOld = (address: string) => JSON.stringify(old).includes(address)
    const reach = (holder: string) =>
      grants
        .filter(({ args }) => args.account === holder)
        .flatMap(grant => functions.filter(({ args }) => args.roleId === grant.args.roleId))
        .map(({ args }) => args.target)
    const added = grants.filter(one => one.blockNumber > start.number).map(one => one.args.account)
    expect(added.filter(isOld)).to.deep.equal([])
    expect([...new Set(added.flatMap(reach))].filter(isOld)).to.have.members([old.commons, old.registries?.component])
    const holders = grants.map(one => one.args.account).filter(one => isOld(one) && one !== old.governance?.safe)
    expect(holders.flatMap(reach).filter(one => !isOld(one))).to.deep.equal([])
  })

  it('sells a new pool within ten days (deep)', async () => {
    const startsAt = formatUtcSeconds((await now()) + 3_600)
    edit('flood.json', { season: '08-01..09-30' }, 'late.json')
    await programme.run(
      `cover pool late.json --year 2027 --asset nxUSD --manager $INSURER --starts-at ${startsAt} --complaint-bond "500 nxUSD" --out new.json`,
    )
    edit('new.json', { shares: JSON.parse(programme.read('flood-2027.json')).shares })
    programme.env['NEW'] = (
      await programme.run<{ effects: { poolId: string } }>('pool create --allow-unmeasured new.json --yes', 'INSURER')
    ).effects.poolId
    await programme.run('pool deposit $NEW --amount "5000 nxUSD" --yes', 'INSURER')
    await programme.run(`clock ${startsAt}`)
    await programme.run(
      'pool buy --allow-unmeasured $NEW --offer 0 --amount "1000 nxUSD" --holder $VILLA --yes',
      'PORT',
    )
    const pools = readManifest(at('manifest.json')).contracts?.['CoverPools']
    expect(await observer.readBalance(`${pools}`)).to.satisfy((held: bigint) => held > 5_000n * USD)
    expect((await now()) - Number(start.timestamp)).to.be.below(10 * DAY)
  })

  it('shows both generations in lists and reports, and verifies what came before (deep)', async () => {
    const ids = ['$NEW', '$FLOOD_POOL', '$POOL'].map(programme.expand)
    const { rows } = await programme.run<{ rows: { poolId: string }[] }>('list pools')
    expect(rows.map(one => one.poolId)).to.deep.equal(ids)
    const { tables } = await programme.run<{ tables: { pools: { pool: string }[] } }>(
      'report supervisor --from 2027-01-01 --to 2028-01-01',
    )
    expect(tables.pools.map(one => one.pool)).to.have.members(ids)
    await programme.run('report verify before')
    expect(await programme.run('reconstruct $PAYOUT --store site/stores/operator-1')).to.include({ ok: true })
    expect(await programme.run('pool show $POOL --season')).to.include({ final: 6 })
    const { duties } = await programme.run<{ duties: { kind: string }[] }>('duties $OFFICER')
    expect(duties.find(one => one.kind === 'payments.order')).to.include({ generation: 1 })
  })

  it('finds earlier pools and payouts with the newest manifest, by SDK and MCP (deep)', async () => {
    const { client, request } = observer.rpc
    const manifest = readManifest(at('manifest.json'))
    const [poolId, payout] = ['$POOL', '$PAYOUT'].map(programme.expand) as [Hex, Hex] // the kept IDs
    const { offers } = await getPool(client, { manifest, poolId })
    expect([offers.length, (await getPools(client, { manifest })).total]).to.deep.equal([3, 3])
    const coverId = offers[0]?.coverId ?? expect.fail()
    expect(await checkPayout(client, { manifest, coverId })).to.include({ ok: true })
    const unindexed = createPublicClient({
      transport: custom({
        request: async ({ method, params = [] }) =>
          method === 'eth_getTransactionReceipt' ? null : request(method, ...params),
      }),
    })
    expect((await findGenerations({ client: unindexed, manifest }, payout)).map(one => one.registry)).to.deep.equal([
      old.registry,
    ])
    const assistant = await openAssistant(['--rpc', programme.expand('$NEXUS_RPC'), '--manifest', at('manifest.json')])
    try {
      expect(JSON.stringify(await assistant.ask('show_pools', { pool: poolId }))).to.include(coverId)
      expect((await assistant.ask('list_covers')).earlier).to.include('"generation": 1')
      expect(JSON.stringify(await assistant.ask('list_covers', { generation: 1 }))).to.include(coverId)
    } finally {
      await assistant.client.close()
    }
  })

  it('lets the same members spend the same treasury, and endorse the new pool (deep)', async () => {
    const before = await observer.readBalance('$EVE')
    const ids: string[] = []
    for (const action of ['endorse $NEW', 'spend --to $EVE --amount "7 nxUSD"'])
      ids.push(
        (
          await programme.run<{ effects: { proposalId: string } }>(
            `rail ${action} --description Upgraded --yes`,
            'CLERK',
          )
        ).effects.proposalId,
      )
    await programme.run('clock +2h')
    const reach = async (state: string) => {
      for (const id of ids) await observer.waitFor(() => programme.run(`rail show --proposal ${id}`), { state })
    }
    for (const id of ids)
      for (const member of ['CLERK', 'MAYOR']) await programme.run(`rail vote ${id} for --yes`, member)
    await reach('queued')
    await programme.run('clock +25h')
    await reach('executed')
    expect(await observer.readBalance('$EVE')).to.equal(before + 7n * USD)
  })

  it('sells the new pool by phone, and INV-UP-2: gives no notice while there is work (deep)', async () => {
    const offers = ['$POOL', '$NEW'].map(name => ({ pool: programme.expand(name) }))
    edit('network.json', { generations: { 1: { retired: true } }, payments: { premiums: { offers } } })
    const { done, left } = await apply()
    expect([...done, ...left.changes].join()).not.to.include('notice')
    expect(left.waits.join()).to.include('owed and not ordered')
    const { coverIds } = await programme.run<{ coverIds: string[] }>('pool show $NEW')
    const sell = `fiat sell --cover ${coverIds[0]} --id z1 --phone +254710009950 --name Zawadi --amount 12900 --consent form ${NEW_BRIDGE}`
    await observer.waitFor(() => programme.run(sell).then(() => 'asked', String), 'asked')
  })

  it('pays what was owed, while the new bridge buys (deep)', async () => {
    const { orders, inFlight } = programme.facts
    const paid = orders.length + inFlight.signed + (await observer.releasePayments('owed.json'))
    await observer.expectPaid(paid)
    await observer.waitFor(() => programme.run(`fiat sales ${NEW_BRIDGE}`), { sales: { covered: 1 } })
  })

  it('pays the harvest, and INV-UP-3: to a number that only the new book was told (deep)', async () => {
    const paid = observer.readPayouts().length
    // `expectPayments` reads new numbers from north.csv.
    const moved = '3,Member 6,+254733000550,District 03,7000\n'
    writeFileSync(at('moved.csv'), `id,name,phone,district,amount\n${moved}`)
    appendFileSync(at('north.csv'), moved)
    await inNewBook('fiat import moved.csv --cooperative south --template pawapay --consent form --by officer')
    await fetch(programme.expand('$WEATHER/weather/wet'), { method: 'POST' })
    await programme.run('clock 2027-08-09')
    await observer.waitForSeason('$POOL', { measured: 9 })
    await programme.run('clock +3d')
    await observer.waitForSeason('$POOL', { final: 9, waiting: 0 })
    await observer.expectPaid(paid + (await observer.releasePayments('harvest.json')))
    await observer.expectPayments(['04-20', '05-31', '07-31'])
  })

  it('measures and pays an old and a new cover from one node (deep)', async () => {
    const before = await observer.readBalance('$VILLA')
    const days = Array.from({ length: 92 }, (_, n) => new Date(Date.UTC(2027, 6, 1 + n)).toISOString().slice(0, 10))
    appendFileSync(at('river.csv'), days.map(day => `${day},${day === '2027-08-15' ? '4.80' : '3.00'}\n`).join(''))
    await programme.run('clock 2027-10-01T01:00:00Z')
    await observer.waitForSeason('$FLOOD_POOL', { measured: 2 })
    await observer.waitForSeason('$NEW', { measured: 1 })
    await programme.run('clock +3d')
    await observer.waitForBalance('$VILLA', before + 800n * USD)
    for (const [account = '', insured = ''] of observer.readRows('households.csv'))
      await observer.waitForBalance(account, (BigInt(insured) * USD * 8n) / 10n)
  })

  it('pays the new bridge’s buyer by a run (deep)', async () => {
    await observer.waitForSeason('$NEW', { waiting: 0 })
    await inNewBook(
      'fiat order --approver $MANAGER --provider $NEW_SELLER --template pawapay --rate 129 --out run.json',
      'OFFICER',
    )
    await inNewBook('fiat approve run.json --yes', 'MANAGER')
    await observer.waitFor(
      async () => Number(observer.readPayouts().find(one => one.phone === '254710009950')?.amount),
      0.8 * 12_900,
    )
  })

  it('leads earlier links to their generation on one site (deep)', async () => {
    const browser = (await launchChromium()) ?? expect.fail('Chromium is missing: run scripts/install-tools.sh')
    try {
      const tab = await (await browser.newContext()).newPage()
      tab.setDefaultTimeout(WITHIN_MS)
      const open = (place: string) => tab.goto(programme.expand(`http://127.0.0.1:${NODE_PORT + 10}/#/${place}`))
      await open('payout/$PAYOUT')
      await tab.getByText('This page shows earlier contracts').waitFor()
      await tab.getByText('District 0').first().waitFor()
      await open('pools')
      for (const id of ['$NEW', '$POOL'])
        await tab
          .locator(programme.expand(`a[href*="${id}"]`))
          .first()
          .waitFor()
      await open('')
      await tab.getByLabel('Look up').fill(programme.expand('$POOL'))
      await tab.getByLabel('Look up').press('Enter')
      await tab.waitForURL(/generation=1#\/pool\//)
      await open('operators')
      await tab.getByRole('link', { name: 'generation 1' }).click()
      await tab.getByRole('link', { name: 'Show the newest contracts' }).waitFor()
    } finally {
      await browser.close()
    }
  })

  it('retires the first committee, and returns its bridge’s money (deep)', async () => {
    await programme.run('clock +100d')
    const { done, left } = await apply()
    expect(done.join(), left.waits.join()).to.include('give notice')
    await programme.run('clock +181d')
    const [before, tokens] = await Promise.all([observer.readBalance('$ADMIN'), observer.readBalance('$SELLER')])
    const escrowed = await observer.readBalance(`${old.fiatOrders}`)
    expect((await apply()).left.changes).to.deep.equal([])
    // Only what rounding has left of the farmers' payouts stays. Each of four operators returns its money for a dispute, and its fees.
    const withdrawals = await observer.rpc.client.getContractEvents({
      address: old.feedFees ?? expect.fail('the first generation has no FeedFees'),
      abi: feedFeesAbi,
      eventName: 'FeesWithdrawn',
      fromBlock: 0n,
      strict: true,
    })
    const fees = withdrawals.reduce((sum, { args }) => sum + args.assets, 0n)
    const rest = await observer.readBalance(`${old.fiatOrders}`)
    expect([escrowed >= 20_000n * USD, rest < USD]).to.deep.equal([true, true])
    expect(await observer.readBalance('$ADMIN')).to.equal(before + tokens + escrowed - rest + 4n * 500n * USD + fees)
    expect(JSON.parse(programme.read('node/node.json')).roles)
      .to.include.keys('payments-g2')
      .and.not.to.have.property('payments')
  })
})
