import { readFileSync } from 'node:fs'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { readFeed } from '@nexus/evidence/onchain/feed'
import { roleId } from '@nexus/governance/powers/roles'
import { planRailOpening } from '@nexus/governance/rail/rail-file'
import { parseUtcSeconds } from '@nexus/kit/time'
import { buyCover, createOffers, deposit, getCover, openPool } from '@nexus/lib/actions'
import { exportIati } from '@nexus/lib/actions/export-iati'
import { findBlocksBefore, listReadings } from '@nexus/payout/exports/readings'
import { toStixBundle } from '@nexus/payout/exports/stix'
import { readKeeperConfig } from '@nexus/payout/keeper/config'
import { type RunningKeeper, startKeeper } from '@nexus/payout/keeper/keeper'
import { accounts } from '@nexus/practice/local/accounts'
import { serveSmsGateway } from '@nexus/practice/sandbox/sms-gateway'
import { expect } from 'chai'
import { verifyMessage, Wallet } from 'ethers'
import { createClient, encodeFunctionData, type Hex, http, keccak256, toHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { readCommittedArtifact } from '../../../../scripts/build/committed-artifacts.ts'
import { mailServer } from '../../../support/mail-server.ts'
import { eventually } from '../../../support/process.ts'
import { railFile } from '../../cli/rail-world.ts'
import { failure } from '../../lib/pool-fixtures.ts'
import { audit } from '../reconstruct/auditor.ts'
import { type Network, startNetwork } from './network.ts'
import { checkIati, checkStix, duckdb, readJsonFile } from './peers.ts'
import { listen, type Receiver, secret, startReceiver } from './receiver.ts'

const { deployer, sponsor: holder } = accounts
const NAME = 'انقطاع <b>&"停电"'
const PLACE = 'Osh'
/** The cover pays half: 2^53 + 1. */
const PAYOUT = 9_007_199_254_740_993n
const WINDOW = { from: parseUtcSeconds('2025-03-01'), to: parseUtcSeconds('2025-03-03') }
/** The service is down for the first six hours of each day. */
const probes = (years: string) =>
  `SELECT strftime(make_timestamp(year, 3, 1, 0, 0, 0) + to_hours(n), '%Y-%m-%dT%H:%M:%SZ') AS time, 'p' AS probe, (n % 24 < 6)::INT AS down
   FROM generate_series(${years}) a(year), range(72) b(n) ORDER BY 1`
/** The JSON examples of a page of the manual. */
const examples = (page: string) =>
  [...readFileSync(`docs/${page}.md`, 'utf8').matchAll(/```json([^`]*)```/g)].map(([, json = '']) => JSON.parse(json))

// The tests follow one cover, so each needs those before it.
describe('an outage cover in the formats of others (long)', () => {
  const mails: string[] = []
  const smtp = mailServer(mails, () => true)
  let w: Network
  let receiver: Receiver
  let sms: Awaited<ReturnType<typeof serveSmsGateway>>
  let keeper: RunningKeeper | undefined
  let coverId: Hex
  let feedId: Hex
  let aepId: Hex
  let consumer: Awaited<ReturnType<typeof deployConsumer>>
  let failing: typeof consumer

  const client = () =>
    createClient({
      transport: http(w.node.url),
      pollingInterval: 20,
      account: privateKeyToAccount(deployer.privateKey),
    })
  const chain = () => ({ client: w.rpc.client, manifest: w.manifest })
  const refusal = async (line: string) => JSON.parse((await w.attempt(`${line} --json`)).stderr).code
  const agree = (changes: object = {}) =>
    w.write('agreement.json', {
      ...examples('how-to/reports')[1],
      borrower: NAME,
      chainId: 31_337,
      coverId,
      signer: deployer.address,
      ...changes,
    })
  const NOTICE = 'report notice --agreement agreement.json --store packs --out notice'
  const arrives = (path: string, type: string) =>
    eventually(`${type} at ${path}`, async () => receiver.taken(path).find(event => event.type === type))
  async function runKeeper() {
    keeper = await startKeeper(readKeeperConfig(w.file('keeper/keeper.json')))
  }
  async function deployConsumer(name: string, ...args: unknown[]) {
    const { abi, bytecode } = readCommittedArtifact(name)
    const hash = await w.rpc.walletOf(deployer).deployContract({ abi, bytecode, args })
    const address = (await w.rpc.client.waitForTransactionReceipt({ hash })).contractAddress ?? expect.fail(name)
    return {
      address,
      abi,
      read: async (functionName: string) => `${await w.rpc.client.readContract({ address, abi, functionName })}`,
    }
  }
  async function measure(sequence: number) {
    const feed = (await readFeed(chain(), feedId)) ?? expect.fail('no feed')
    return w.measure(feed, WINDOW, sequence, readFileSync(w.file('season.csv')))
  }
  /** Stands in for the vote that makes a contract call another. */
  async function sendAs(from: Hex, to: Hex | undefined, data: Hex) {
    await w.node.request('anvil_impersonateAccount', from)
    await w.node.request('anvil_setBalance', from, toHex(10n ** 20n))
    const hash = (await w.node.request('eth_sendTransaction', { from, to, data })) as Hex // as JSON-RPC defines
    expect(await w.rpc.client.waitForTransactionReceipt({ hash })).to.include({ status: 'success' })
  }
  async function openRail(): Promise<Hex> {
    const terms = {
      ...railFile,
      version: 2,
      charter: 'charter.md',
      budget: { amount: '5000 nxUSD' },
      premiumFeePercent: 5,
      founders: [deployer.address],
    }
    const { to, data } = await planRailOpening(chain(), terms, {
      readText: async () => 'A charter',
      findClauses: () => [],
      findModels: async () => [],
    })
    await sendAs(deployer.address, to, data)
    const [, timelock] = await w.rpc.client.readContract({
      address: w.manifest.rails?.factory ?? '0x',
      abi: railFactoryAbi,
      functionName: 'railOf',
      args: [1n],
    })
    return timelock
  }

  before(async () => {
    w = await startNetwork(parseUtcSeconds('2025-01-01'))
    receiver = await startReceiver()
    sms = await serveSmsGateway(w.file('sms'), 0)
  })
  after(async () => {
    await keeper?.stop()
    receiver?.stop()
    smtp.close()
    await sms?.close()
    await w?.stop()
  })

  it('is designed, rehearsed and sold from a Parquet file', async () => {
    const { manifest } = w
    await duckdb(
      `COPY (${probes('2022, 2024')}) TO '${w.file(`${PLACE}.parquet`)}'; COPY (${probes('2025, 2025')}) TO '${w.file('season.csv')}'`,
    )
    await w.run(
      `cover new outage.json --template outage --station ${PLACE}.parquet --season 03-01..03-02 value=down place=probe`,
      '--limit',
      '5000 USD',
      '--pays',
      '4 hours: 0 %, 20 hours: 100 %',
    )
    const history = readFileSync(w.file(`${PLACE}.parquet`))
    const { offers } = await createOffers({
      design: { ...readJsonFile(w.file('outage.json')), name: NAME },
      history,
      year: 2025,
    })
    const [, dataset = ''] = /"dataset":"([^"]+)"/.exec(JSON.stringify(offers)) ?? []
    await w.run(`deploy mint ${deployer.address} --amount ${10n * PAYOUT}base --yes`)
    const manager = await openRail()
    const pool = {
      asset: 'nxUSD',
      startsAt: '2025-01-10',
      complaintBond: '500 nxUSD',
      manager,
      offers,
      sources: { [dataset]: history },
    }
    const { poolId } = await openPool(client(), { manifest, pool, allowUnmeasured: true })
    await sendAs(
      manager,
      manifest.contracts?.['CoverPools'],
      encodeFunctionData({ abi: coverPoolsAbi, functionName: 'accept', args: [BigInt(poolId)] }),
    )
    await deposit(client(), { manifest, poolId, assets: 3n * PAYOUT })
    await w.node.moveTo(parseUtcSeconds('2025-01-11'))
    ;({ coverId } = await buyCover(client(), {
      manifest,
      poolId,
      holder: holder.address,
      sumInsuredAssets: 2n * PAYOUT,
      allowUnmeasured: true,
    }))
    const cover = await getCover(client(), { manifest, coverId })
    feedId = cover.feedId
    expect(cover.untrustedDocument?.rehearsal).to.include({ data: 'file' })
  })

  it('reaches nobody as final before it is', async () => {
    const { address } = JSON.parse(await w.run('keeper init --listen 0 --json'))
    await w.node.request('anvil_setBalance', address, toHex(10n ** 20n))
    const config = readJsonFile(w.file('keeper/keeper.json'))
    w.write('keeper/sms.json', {
      title: 'Sandbox',
      url: sms.url,
      form: { to: '{phone}', text: '{text}' },
      accepted: 'accepted',
    })
    w.write('keeper/keeper.json', {
      ...config,
      chain: { ...config.chain, confirmations: 1, pollMs: 50, idleMs: 100, finalityDepth: 1 },
      drandUrls: [],
      retryMs: 50,
      logLevel: process.env['NEXUS_TEST_LOG'] ?? 'silent',
      subscriptions: {
        ...examples('how-to/subscriptions')[0].subscriptions,
        allow: { webhook: [receiver.url], mail: ['@relief.test'], sms: ['+2547'] },
        mail: { host: '127.0.0.1', port: await listen(smtp), from: 'keeper@relief.test' },
      },
    })
    const filters = {
      away: { covers: [coverId] },
      place: { places: [PLACE] },
      rail: { rails: [1] },
      other: { rails: [2] },
    }
    for (const [name, filter] of Object.entries(filters))
      w.write(`keeper/subscriptions/${name}.json`, {
        ...filter,
        since: '2025-01-01',
        webhook: { url: `${receiver.url}/${name}`, secret },
      })
    w.write('keeper/subscriptions/people.json', {
      types: ['cover.triggered'],
      mail: 'desk@relief.test',
      sms: '+254712345678',
    })
    receiver.answer = path => (path === '/away' ? 503 : 200)
    await runKeeper()
    await arrives('/place', 'cover.bought')

    const { address: gateway } = JSON.parse(await w.run('feed gateway --yes --json'))
    expect(await w.run('feed gateway --yes')).to.include(gateway)
    failing = await deployConsumer('MoodyRecipient', gateway, feedId, 1)
    consumer = await deployConsumer('LatestReading', gateway, feedId, 0, 1)
    await w.node.moveTo(WINDOW.to + 60)
    aepId = await measure(1)
    await arrives('/place', 'evidence.anchored')
    agree()
    expect(await refusal(NOTICE)).to.equal('not-settled')
    expect(await refusal(`feed deliver ${aepId} --to ${consumer.address} --yes`)).to.equal('not-due')
    expect(JSON.parse(await w.run('report stix'))).to.have.keys('type', 'id')
    expect(receiver.taken('/place').map(({ type }) => type)).not.to.include('evidence.final')
    await w.run('report parquet --out early')
    expect(
      await duckdb(
        `SELECT state, (SELECT count(assets) FROM '${w.file('early/payouts.parquet')}') FROM '${w.file('early/readings.parquet')}'`,
      ),
    ).to.deep.equal([['anchored', '0']])
  })

  it('reaches a contract through a keeper that was running before the gateway existed, beside one that fails', async () => {
    await w.node.moveTo(parseUtcSeconds('2025-03-04'))
    await eventually('the message', async () => (await consumer.read('latest')).includes(aepId) || undefined)
    expect(await failing.read('received')).to.equal('0')
    await w.rpc.send(deployer, { ...failing, functionName: 'setMood', args: [0] })
    await w.node.moveTo(parseUtcSeconds('2025-03-20'))
    await eventually('the retry', async () => (await failing.read('received')) === '1' || undefined)
  })

  it('reaches each subscriber once, also one that was away over a restart (INV-NOTE-2)', async () => {
    await arrives('/place', 'cover.paid')
    await keeper?.stop()
    receiver.answer = () => 200
    await runKeeper()
    const events = receiver.taken('/place')
    expect(events.map(({ type }) => type)).to.deep.equal([
      'cover.offered',
      'cover.bought',
      'evidence.anchored',
      'evidence.final',
      'cover.triggered',
      'cover.closed',
      'cover.paid',
    ])
    for (const { type } of events) await arrives('/away', type)
    await arrives('/rail', 'cover.paid')
    await eventually('the e-mail', async () => mails[0])
    await keeper?.stop()
    expect(receiver.taken('/away')).to.have.deep.members(events)
    expect(receiver.taken('/rail'), 'from its consent on').to.deep.equal(events.slice(1))
    expect(receiver.taken('/other')).to.deep.equal([])
    expect(events[4]?.data).to.nested.include({
      'amount.assets': `${PAYOUT}`,
      payoutPercent: '50',
      'covers[0].untrusted.name': NAME,
    })
    expect(JSON.stringify(events).toLowerCase()).not.to.include(holder.address.slice(2).toLowerCase())
    expect(mails).to.have.length(1)
    expect(mails[0]).to.include(`Message-ID: <${events[4]?.id}@nexus>`)
    expect(JSON.parse(w.read('sms/phones.jsonl')).text).to.include('9007199254.740993 nxUSD')
  })

  it('is delivered by a command where no keeper runs', async () => {
    const late = await deployConsumer('LatestReading', await consumer.read('gateway'), feedId, 0, 1)
    await w.run(`feed deliver ${aepId} --to ${late.address} --yes`)
    expect(await late.read('latest')).to.include(aepId)
  })

  it("gives a lender a notice that ethers, reconstruct and the auditor's script confirm", async () => {
    agree({ minPayoutPercent: 50.0001 })
    expect(await refusal(NOTICE)).to.equal('trigger-not-met')
    agree({ lender: 'Bank\nResult: 100 %' })
    expect(await refusal(NOTICE)).to.equal('bad-agreement')
    agree()
    const { hash } = JSON.parse(await w.run(`${NOTICE} --json`))
    const [text = '', signature = ''] = w.read('notice/notice.txt').trim().split('\n\nSignature (EIP-191): ')
    expect(verifyMessage(text, signature)).to.equal(deployer.address)
    expect(text).to.include(NAME).and.include('it pays 50 %')
    expect(await w.run(`reconstruct ${hash} --proof notice/proof.json`)).to.include('9007199254.740993')
    expect(await audit(hash, w.node.url, w.file('notice'), '--proof', w.file('notice/proof.json'))).to.include({
      status: 0,
    })

    const VERIFY = 'report verify-notice notice --agreement agreement.json'
    const sign = (message: string, { privateKey } = deployer) =>
      w.write(
        'notice/notice.txt',
        `${message}\n\nSignature (EIP-191): ${new Wallet(privateKey).signMessageSync(message)}`.replaceAll(
          '\n',
          '\r\n',
        ),
      )
    sign(text, holder)
    expect(await refusal(VERIFY), 'another signer').to.equal('wrong-notice')
    sign(text.replace('it pays 50', 'it pays 90'))
    expect(await refusal(VERIFY), 'a signed lie').to.equal('wrong-notice')
    sign(text)
    await w.run('report verify-notice notice/notice.txt --agreement agreement.json')
    w.write('notice/proof.json', `${w.read('notice/proof.json')}\r\n`)
    expect((await w.attempt(VERIFY)).stderr).to.include('the proof file is not the one that was signed')
    w.write('notice/proof.json', { ...readJsonFile(w.file('notice/proof.json')), packs: {} })
    expect(await refusal(VERIFY)).to.equal('not-proved')
  })

  it('tells of a revision that was disputed and voided, and never calls it final', async () => {
    const revision = await measure(2)
    await w.rpc.send(deployer, { ...w.registry, functionName: 'dispute', args: [revision, keccak256('0x01')] })
    await w.rpc.send(deployer, { ...w.registry, functionName: 'rule', args: [revision, false, keccak256('0x02')] })
    await w.node.moveTo(parseUtcSeconds('2025-05-01'))
    await runKeeper()
    await arrives('/place', 'evidence.voided')
    await keeper?.stop()
    expect(
      receiver
        .taken('/place')
        .slice(7)
        .map(({ type }) => type),
    ).to.deep.equal(['evidence.anchored', 'evidence.disputed', 'evidence.voided'])
  })

  it("is an activity that passes IATI's schema", async () => {
    const activity = { ...examples('how-to/reports')[0], title: `${NAME}\u0000` }
    w.write('activity.json', activity)
    await w.run('report donor --from 2025-01-01 --to 2026-01-01 --iati activity.json --out report')
    const xml = w.read('report/iati.xml')
    const parameters = { manifest: w.manifest, activity, from: '2025-01-01', to: '2026-01-01' }
    expect(await exportIati(client(), parameters)).to.equal(xml)
    expect(await failure(exportIati(client(), { ...parameters, activity: { ...activity, currencies: {} } }))).to.equal(
      'bad-activity',
    )
    expect(xml, 'an account').not.to.match(/0x[0-9a-f]{40}\b/i)
    const xpath = checkIati(xml)
    if (!xpath) return
    expect(xpath('//transaction[transaction-type/@code=3]/value/text()')).to.equal('9007199254.740993')
    expect(xpath('string(//transaction[transaction-type/@code=1]/value)')).to.equal('27021597764.222979')
    expect(xpath('string(//transaction[transaction-type/@code=2]/description)')).to.include(NAME)
  })

  it('is tables that DuckDB joins, exact to the last unit', async () => {
    await w.run('report parquet --out tables')
    const [, query = ''] = /```sql([^`]*)```/.exec(readFileSync('docs/how-to/reports.md', 'utf8')) ?? []
    const ask = (sql: string) => duckdb(`SET file_search_path = '${w.file('')}'; ${sql}`)
    expect(await ask(query)).to.deep.equal([[NAME, '12.000000000', 'hours', `${PAYOUT}`, '6', 'nxUSD']])
    expect(await ask(`SELECT typeof(due_at) FROM 'tables/payouts.parquet'`)).to.deep.equal([
      ['TIMESTAMP WITH TIME ZONE'],
    ])
    expect(await ask(`SELECT state FROM 'tables/readings.parquet'`)).to.deep.equal([['final'], ['void']])
    expect(
      await ask(`SELECT epoch(starts_at) FROM 'tables/covers.parquet' WHERE sum_insured_assets = ${2n * PAYOUT}`),
    ).to.deep.equal([[WINDOW.from]])
    expect(JSON.stringify(await ask(`FROM read_parquet('tables/*', union_by_name = true)`)), 'an account').not.to.match(
      /0x[0-9a-f]{40}\b/i,
    )
  })

  it("is one incident that passes OASIS's schemas, and is revoked by a proof or a finding", async () => {
    const bundle = JSON.parse(await w.run('report stix'))
    checkStix(bundle)
    expect(bundle.objects).to.have.length(3)
    const [service, incident, link] = bundle.objects
    expect(incident).to.include({ x_nexus_hours: '12', revoked: false })
    expect(link).to.include({ source_ref: incident.id, target_ref: service.id })
    expect(await refusal(`report stix --feed ${aepId}`)).to.equal('not-an-outage-feed')

    const [reading] = await listReadings(chain(), await findBlocksBefore(chain(), undefined))
    if (!reading?.feed) return expect.fail('no reading')
    const feed = { ...reading.feed, decimals: 0, source: { ...reading.feed.source, dataset: NAME } }
    const revoked = toStixBundle(w.manifest, [{ ...reading, feed, value: PAYOUT, provedFalseAt: reading.finalAt }])
    checkStix(revoked)
    expect(revoked.objects?.[1]).to.include({
      id: incident.id,
      revoked: true,
      name: `Outage of ${NAME}`,
      x_nexus_hours: `${PAYOUT}`,
    })
    const foundFalse = toStixBundle(w.manifest, [{ ...reading, state: 'void', voidedAt: reading.finalAt + 1 }])
    expect(foundFalse.objects?.[1]).to.include({ id: incident.id, revoked: true })
  })

  it('tells of an open pack that is voided with its committee, and keeps the false incident as revoked', async () => {
    const open = await measure(3)
    const access = { address: w.manifest.accessManager, abi: accessManagerAbi }
    await w.rpc.send(deployer, {
      ...access,
      functionName: 'grantRole',
      args: [roleId('COMMITTEE'), deployer.address, 0],
    })
    await w.rpc.send(deployer, { ...w.registry, functionName: 'markFalse', args: [aepId] })
    await w.node.moveTo(parseUtcSeconds('2025-06-01'))
    await runKeeper()
    const told = () => receiver.taken('/place').filter(({ data }) => data.reading?.aepId === open)
    await eventually('the second notice', async () => told()[1])
    await keeper?.stop()
    expect(told().map(({ type }) => type)).to.deep.equal(['evidence.anchored', 'evidence.voided'])
    const { objects } = JSON.parse(await w.run('report stix'))
    expect([objects.length, objects[1].revoked]).to.deep.equal([3, true])
  })
})
