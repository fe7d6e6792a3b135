import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { arbiterRegisterAbi } from '@nexus/chain/abi/ArbiterRegister'
import { commonsFundAbi } from '@nexus/chain/abi/CommonsFund'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { distributionAbi } from '@nexus/chain/abi/Distribution'
import { distributionFactoryAbi } from '@nexus/chain/abi/DistributionFactory'
import { grievanceRailAbi } from '@nexus/chain/abi/GrievanceRail'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { railTimelockAbi } from '@nexus/chain/abi/RailTimelock'
import { readManifest } from '@nexus/chain/manifest'
import { openPack } from '@nexus/evidence/aep/pack'
import { unzipPack } from '@nexus/evidence/aep/zip'
import { openRecords } from '@nexus/evidence/stations/records/verify'
import { accounts } from '@nexus/practice/local/accounts'
import { runLayout } from '@nexus/practice/local/layout'
import { conserves, type Outcome } from '@nexus/practice/local/outcome'
import { household, members } from '@nexus/practice/local/payments/lists'
import { localRpc } from '@nexus/practice/local/rpc'
import type { Endpoints } from '@nexus/practice/local/stay-up'
import { reserve } from '@nexus/runtime/http/ports'
import { type LocalChain, spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { expect } from 'chai'
import { type Abi, erc20Abi, type Hex } from 'viem'
import { openSuite } from '../../dapp/src/chain/open.ts'
import { readConfig } from '../../dapp/src/config.ts'
import { moneyOf, readReceipt } from '../../dapp/src/receipt/read.ts'
import { payoutBehind } from '../../dapp/src/receipt/reason.ts'
import { nexus as runCommand } from '../support/nexus.ts'
import { compileCache, until, WITHIN_MS } from '../support/process.ts'
import { run, type Serving, serve } from './support/nexus.ts'

const nexus = (...args: string[]) => runCommand(args)
const auditor = path.resolve('standards/auditor/reconstruct.mjs')
const usd = (amount: number) => `${BigInt(amount) * 1_000_000n}`

/** The public data of a run: its chain's head, and the documents its rail names on chain, as they were served. */
interface Shown {
  chain: string
  block: { number: bigint; hash: string }
  documents: Record<string, { type: string | null; hash: string }>
}

describe('the main job', () => {
  let root: string
  let layout: ReturnType<typeof runLayout>
  let outcome: Outcome
  let up: Serving<Outcome>
  let shown: Shown

  before(async () => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-main-job-'))
    layout = runLayout(path.join(root, 'run'))
    up = await serve<Outcome>('up', '--json', '--dir', layout.root)
    outcome = up.document
  })
  after(async () => {
    await up?.stop()
    rmSync(root, { recursive: true, force: true })
  })

  /** One document, found again by its hash. */
  async function document(url: string) {
    const response = await fetch(url)
    expect(response.status, url).to.equal(200)
    const bytes = Buffer.from(await response.arrayBuffer())
    const hash = createHash('sha256').update(bytes).digest('hex')
    const kept = `${response.headers.get('content-location')}`
    expect(kept).to.equal(`/sha256/${hash}`)
    const again = await fetch(new URL(kept, url))
    expect(Buffer.from(await again.arrayBuffer()).equals(bytes), kept).to.equal(true)
    return { bytes, type: response.headers.get('content-type'), hash }
  }

  /** Waits until everything is served, beginning with what is on chain. */
  async function look(): Promise<Shown> {
    const chain = `http://127.0.0.1:${JSON.parse(readFileSync(layout.ports, 'utf8')).chain}`
    const { client } = localRpc(chain)
    const { timelock } = outcome.governance.rail
    const daoURI = await client.readContract({ address: timelock, abi: railTimelockAbi, functionName: 'daoURI' })
    await until(async () => (await fetch(daoURI)).ok || undefined, { what: daoURI, withinMs: WITHIN_MS })
    const dao = await document(daoURI)
    const { type, name, description, ...rest } = JSON.parse(dao.bytes.toString()) as Record<string, string>
    expect([type, name]).to.deep.equal(['DAO', 'Pacific Northwest Rail'])
    const named = Object.entries(rest).filter(([key]) => key.endsWith('URI'))
    expect(named.map(([key]) => key)).to.have.members(
      ['activityLog', 'contracts', 'governance', 'members', 'proposals'].map(key => `${key}URI`),
    )
    const documents: Shown['documents'] = { [daoURI]: { type: dao.type, hash: dao.hash } }
    for (const [, url] of named) {
      const { type: served, hash } = await document(url)
      documents[url] = { type: served, hash }
    }
    for (const [url, { type: served }] of Object.entries(documents))
      expect(served, url).to.equal(`${url.endsWith('.md') ? 'text/markdown' : 'application/json'}; charset=utf-8`)
    const { number, hash } = await client.getBlock()
    return { chain, block: { number, hash }, documents }
  }

  it('stays up, serves what its rail names on chain, and ends well when it is told to stop', async () => {
    shown = await look()
    expect(await up.stop()).to.equal(0)
    // the run is served again later, at the same ports
    await Promise.all(
      Object.values<number | number[]>(JSON.parse(readFileSync(layout.ports, 'utf8')))
        .flat()
        .map(reserve),
    )
    expect(await fetch(shown.chain).catch(() => 'gone')).to.equal('gone')
  })

  async function balanceOf(rpcUrl: string, owner: Hex): Promise<string> {
    const [address = '0x'] = Object.values(readManifest(layout.manifest).assets)
    const { client } = localRpc(rpcUrl)
    return `${await client.readContract({ address, abi: erc20Abi, functionName: 'balanceOf', args: [owner] })}`
  }

  it('runs the observatory without a list of jobs', () => {
    expect(JSON.parse(readFileSync(layout.observatory.config, 'utf8'))).to.not.have.property('jobs')
  })

  const policy = (name: string) => {
    const found = outcome.policies.find(each => each.name === name)
    if (!found) throw new Error(`no policy ${name}`)
    return found
  }

  it('anchors what really happened, at the level it earns, by a quorum of five', () => {
    const readings = outcome.aeps.map(({ name, value, decimals, eql, signers }) => ({
      name,
      reading: `${value}e-${decimals}`,
      eql,
      signers: signers.length,
    }))
    expect(readings).to.have.deep.members([
      { name: 'Seattle driest 90 days', reading: '174e-1', eql: 3, signers: 5 },
      { name: 'Seattle wettest day', reading: '559e-1', eql: 3, signers: 5 },
      { name: 'Seattle SPI-3, July 2015', reading: '-165e-2', eql: 1, signers: 5 },
      { name: 'Hualien earthquake', reading: '640e-2', eql: 3, signers: 5 },
      { name: 'Tokyo earthquake', reading: '0e-2', eql: 3, signers: 5 },
      { name: 'River flood', reading: '430e-2', eql: 4, signers: 5 },
    ])
  })

  it('pays in full, in part, by the boundary rule, and nothing where nothing happened', () => {
    expect(policy('Hualien earthquake')).to.include({
      status: 'paid',
      paidAssets: usd(250_000),
      payoutWad: `${10n ** 18n}`,
    })
    // 17.4 mm on a ramp from 60 mm to 0 mm: (60 − 17.4) / 60 of 200,000
    expect(policy('Seattle driest 90 days')).to.include({ status: 'paid', paidAssets: usd(142_000) })
    expect(policy('Seattle wettest day')).to.include({ status: 'paid', paidAssets: usd(75_000) })
    expect(policy('Tokyo earthquake')).to.include({ status: 'zero', paidAssets: '0' })
  })

  it('pays six households on one list, each by its share', () => {
    const { paidAssets, households } = outcome.households
    expect(paidAssets).to.equal(usd(21_000)) // for Hualien; the cover for Tokyo pays nothing
    expect(households.map(household => household.paidAssets)).to.deep.equal(
      [2, 4, 3, 5, 1, 6].map(members => usd(members * 1_000)), // of 21 people
    )
  })

  it('pays the flood that two of three gauges saw, and warns the village a day before', () => {
    expect(outcome.flood.highGauges, 'the second has no network').to.deep.equal(['gauge-1', 'gauge-3'])
    const { leftOut, sites, policyId, level, paidAssets, sirenAt, floodAt } = outcome.flood
    expect({ level, paidAssets, leftOut }).to.deep.equal({
      level: '4.30',
      paidAssets: usd(50_000),
      leftOut: [sites[2]],
    })
    expect(policy('River flood')).to.include({ policyId, paidAssets, status: 'paid' })
    expect(Date.parse(floodAt) - Date.parse(sirenAt)).to.be.within(24 * 3_600_000, 25 * 3_600_000)
  })

  it('ends with the powers handed over, a dissent, a stop that lapsed, a proposal that paid and one that died with its evidence', () => {
    const { powers, decision, emergency, rail } = outcome.governance
    expect(powers.heldByDeployer).to.equal(0)
    expect(rail.executed).to.include({ membersFor: 3, membersAgainst: 1, paidAssets: usd(800) })
    expect(powers.restrictedFunctions).to.be.greaterThan(50)
    expect(decision).to.include({ yes: 4, dissents: 1, delaySeconds: (2 * 24 + 12) * 3_600 })
    expect(emergency).to.include({ pausedSeconds: 72 * 3_600, renewal: 'refused' })
    expect(rail).to.include({ whileDisputed: 'Citation_Disputed', ended: 'canceled' })
  })

  it('pays the true reading also when a quorum lies, and takes a bond from each liar', () => {
    const { falseAep, trueAep, ...lie } = outcome.lie
    expect(lie).to.deep.include({ paidAssets: usd(20_000), slashedBonds: 5, bondAssets: usd(10_000) })
    expect(lie.rewardAssets).to.equal(usd(5 * 50))
    expect(falseAep).not.to.equal(trueAep)
  })

  it('matches a round as its gifts say, leaves the rest to the commons, and hears who was wronged', () => {
    const { round, grievance } = outcome.commons
    // (6·⌊√40e6⌋)² and (2·⌊√300e6⌋)² ask for more than 35 % of 10,000 each; one giver alone asks for nothing
    expect(round.projects.map(({ contributed, matched }) => [contributed, matched])).to.deep.equal([
      [usd(240), usd(3_500)],
      [usd(600), usd(3_500)],
      [usd(600), '0'],
    ])
    expect(round.leftover).to.equal(usd(3_000))
    expect(round.refused).to.deep.equal({ secondWallet: 'Rounds_IdentityTaken', belowThreshold: 'Gate_ScoreTooLow' })
    // of three arbiters one would give all, one three quarters, one nothing: most give three quarters at least
    expect(grievance).to.include({ claimedAssets: usd(1_000), paidAssets: usd(750) })
    expect(new Set(grievance.arbiters).size).to.equal(3)
    expect(grievance.policyId).to.equal(policy('Tokyo earthquake')?.policyId)
  })

  it('pays a household by phone and forty people by bank, each once, though an account was wrong and an answer was lost', () => {
    const { household: paid, ...counts } = outcome.payments
    expect(counts).to.deep.equal({ people: 41, paid: 41, returned: 1, bankTransfers: 40 })
    expect(paid.money).to.equal('58,050 KES') // 450 at 129
  })

  it('leaves the names and numbers of these people in no log, database, metric, setting or transaction', () => {
    const secrets = [
      ...[household, ...members].map(({ name }) => name.slice(name.indexOf(' '))),
      household.to.slice(1),
      ...members.map(({ to }) => to.slice(4, -3)), // without check digits, and what differs
    ]
    const searched = [...new Set(secrets)].flatMap(text => [text, Buffer.from(text).toString('hex')])
    const found = readdirSync(layout.root, { recursive: true, withFileTypes: true })
      .filter(entry => entry.isFile())
      .map(entry => path.join(entry.parentPath, entry.name))
      .filter(file => {
        const bytes = readFileSync(file)
        return searched.some(text => bytes.includes(text))
      })
    const allowed = ['bank', 'phones'].map(name => `${layout.payments(name)}${path.sep}`)
    expect(found.filter(file => !allowed.some(folder => file.startsWith(folder)))).to.deep.equal([])
    for (const folder of allowed) expect(found.join('\n')).to.contain(folder)
    expect(readFileSync(layout.log('payments-metrics'), 'utf8')).to.contain('nexus_fiat_bridge_orders')
  })

  it('sees every fault through, each with its outcome', () => {
    const kinds = outcome.faults.map(({ kind, outcome: result }) => `${kind} ${result}`)
    expect(kinds).to.deep.equal([
      'forged-value refused',
      'killed taken-over',
      'forged-source refused',
      'killed waited',
      'killed waited',
      'killed waited',
    ])
    expect(outcome.faults.find(({ kind }) => kind === 'forged-source')?.detail).to.contain(
      'all 7 operators refused M 6.90',
    )
  })

  it('accounts for every unit', () => {
    expect(conserves(outcome.conservation)).to.equal(true)
    // 1,000,000 deposited in each of four pools, and 79,150 of premiums; one cover still waits for its evidence
    expect(outcome.conservation).to.include({ locked: usd(20_000), unearned: usd(600) })
    expect(outcome.conservation).to.include({ in: usd(4_079_150), paid: usd(538_000) })
    // investors collected the rest
    expect(outcome.conservation).to.include({ redeemed: usd(3_520_550), free: '0' })
  })

  it('re-derives every settlement, the zero one too', () => {
    expect(outcome.ok).to.equal(true)
    expect(outcome.reconstructions).to.have.length(6)
    expect(outcome.reconstructions.at(-1)).to.include({ ok: true, payoutTx: outcome.households.payoutTx })
    for (const { ok, steps, payoutTx } of outcome.reconstructions) {
      expect(ok).to.equal(true)
      expect(steps.map(({ step }) => step)).to.deep.equal([
        'terms',
        'history',
        'feed',
        'root',
        'inputs',
        'index',
        'signatures',
        'committee',
        'formula',
        'amount',
        // nobody collects a cover that pays nothing
        ...(payoutTx === policy('Tokyo earthquake').settleTx ? [] : ['transfer']),
      ])
    }
  })

  it('puts no day into a pack that had not ended when it was made', () => {
    const zip = readFileSync(path.join(layout.operator(0).store, `${policy('Seattle driest 90 days').aepId}.zip`))
    expect(
      zip
        .toString('latin1')
        .match(/^\d{4}-\d\d-\d\d(?=,)/gm)
        ?.at(-1),
    ).to.equal('2012-11-01')
  })

  it('leaves a page for each pack', () => {
    const page = readFileSync(layout.page('Hualien earthquake'), 'utf8')
    expect(page).to.contain('<svg').and.to.contain('6.40')
  })

  it('notices one changed byte of a pack: aep verify exits 3', async () => {
    const { aepId } = policy('Hualien earthquake')
    const zip = readFileSync(path.join(layout.operator(0).store, `${aepId}.zip`))
    const copy = path.join(root, 'changed.zip')
    const at = zip.indexOf('"mag":6.4') + '"mag":6.'.length
    zip.write('9', at)
    writeFileSync(copy, zip)
    expect((await nexus('aep', 'verify', path.join(layout.operator(0).store, `${aepId}.zip`))).status).to.equal(0)
    expect((await nexus('aep', 'verify', copy)).status).to.equal(3)
  })

  describe('afterwards, to a stranger with one operator’s packs and a chain', () => {
    let chain: LocalChain
    let strangers: string
    let store: string

    before(async () => {
      strangers = mkdtempSync(path.join(tmpdir(), 'nexus-stranger-'))
      store = path.join(strangers, 'store')
      const journal = path.join(root, 'copy.jsonl')
      copyFileSync(layout.journal, journal)
      chain = await spawnLocalChain({ journal })
      // Gone: the observatory and its store, the keeper, six operators, the manifest. Left: one store of packs.
      mkdirSync(store)
      for (const aepId of [...outcome.aeps.map(aep => aep.aepId), outcome.lie.trueAep])
        copyFileSync(path.join(layout.operator(3).store, `${aepId}.zip`), path.join(store, `${aepId}.zip`))
      copyFileSync(auditor, path.join(strangers, 'reconstruct.mjs'))
    })
    after(async () => {
      await chain.stop()
      rmSync(strangers, { recursive: true, force: true })
    })

    it('a script without dependencies re-derives every payout', async () => {
      for (const { settleTx, name } of outcome.policies) {
        const { status, stderr } = await run(
          ['reconstruct.mjs', settleTx, '--rpc', chain.url, '--store', store, '--json'],
          {
            cwd: strangers,
            env: { PATH: '/usr/bin:/bin', HOME: strangers },
          },
        )
        expect(status, `${name}: ${stderr}`).to.equal(0)
      }
    })

    it('leads from the flood to each signed record, and names the gauge that lied', async () => {
      const { aepId, leftOut, policyId } = outcome.flood
      const { documents, files } = openPack(unzipPack(readFileSync(path.join(store, `${aepId}.zip`))))
      const [peak] = documents['claims.json'].observations
      const { stations } = openRecords(files.get(`inputs/${documents['inputs.json'].inputs[0]?.name}`) ?? Buffer.of())
      const measured = stations
        .find(({ site }) => site === peak?.attributes['site'])
        ?.batches.flatMap(({ readings }) => readings)
        .find(({ value }) => Number(value) === Number(peak?.value))
      expect([peak?.time, measured?.value]).to.deep.equal(['2018-03-17', '4.30'])

      const on = ['--rpc', chain.url, '--manifest', layout.manifest, '--store', store, '--json']
      const shown = await nexus('station', 'site', `${leftOut[0]}`, '--metric', 'level', ...on)
      expect(shown.status, shown.stderr).to.equal(0)
      const left = { site: leftOut[0], date: '2018-03-17', reason: 'disagreed', aepId, policies: [policyId] }
      expect(JSON.parse(shown.stdout).leftOut).to.deep.equal([left])

      const table = path.join(strangers, 'stations.csv')
      writeFileSync(table, `station,site ID\nnyando,${leftOut[0]}\n`)
      const options = ['--from', strangers, '--stations', table, '--at', '2018-04-01']
      const status = await nexus('station', 'status', ...options, ...on)
      expect(status.status, status.stderr).to.equal(0)
      expect(JSON.parse(status.stdout).gauges[0].findings[0]).to.include({
        ...{ kind: 'left-out', at: '2018-03-18T00:00:00Z', days: 1 },
        reason: 'it disagreed with its neighbours',
      })
    })

    it('the script says where a changed pack differs, with exit 3', async () => {
      const { aepId, settleTx } = policy('Seattle driest 90 days')
      const changed = path.join(strangers, 'changed')
      mkdirSync(changed)
      const zip = readFileSync(path.join(store, `${aepId}.zip`))
      zip.write('2012-07-15,9.9', zip.indexOf('2012-07-15,'))
      writeFileSync(path.join(changed, `${aepId}.zip`), zip)
      const { status } = await run(['reconstruct.mjs', settleTx, '--rpc', chain.url, '--store', changed, '--json'], {
        cwd: strangers,
      })
      expect(status).to.equal(3)
    })

    it('shows each of the five results with the command that the summary names', async () => {
      const show = async (...args: string[]) => {
        const { status, stdout, stderr } = await nexus(
          ...args,
          '--rpc',
          chain.url,
          '--manifest',
          layout.manifest,
          '--json',
        )
        expect(status, stderr).to.equal(0)
        return JSON.parse(stdout)
      }
      const { governance, commons } = outcome
      const decision = await show('nvm', 'show', '--decision', governance.decision.id)
      expect(decision.state).to.equal('executed')
      expect(decision.tally).to.deep.include({ yes: [0, 1, 2, 4], no: [3] })

      const rail = await show('rail', 'show')
      expect(rail.proposals.map(({ state }: { state: string }) => state)).to.deep.equal(['executed', 'canceled'])
      const balances = [rail.treasury, accounts.supplier.address].map(owner => balanceOf(chain.url, owner))
      expect(await Promise.all(balances), 'of 1,000 of dues').to.deep.equal([usd(200), usd(800)])

      expect(JSON.stringify(await show('round', 'show', commons.round.round))).to.include(`"${usd(3_500)}"`)
      const { operators } = await show('operator', 'list')
      expect(operators.map(({ slashedBonds }: { slashedBonds: number }) => slashedBonds)).to.have.members([
        1, 1, 1, 1, 1, 0, 0,
      ])
    })

    it('is a network that `nexus doctor` finds complete, with the code of this package', async () => {
      for (const command of [['doctor'], ['deploy', 'verify']]) {
        const { status, stdout, stderr } = await nexus(...command, '--rpc', chain.url, '--manifest', layout.manifest)
        expect(status, stdout + stderr).to.equal(0)
      }
    })

    it('had the keeper take every step that anyone may take', async () => {
      const { client } = localRpc(chain.url)
      const { address } = JSON.parse(readFileSync(layout.keeper.keystore, 'utf8'))
      const { contracts, distributions, grievance, commons } = readManifest(layout.manifest)
      const steps = [
        [contracts?.['CoverPools'], coverPoolsAbi, ['ReadingCounted', 'CoverClosed']],
        [distributions, distributionFactoryAbi, ['DistributionOpened']],
        [undefined, distributionAbi, ['PaymentCollected']],
        [
          outcome.commons.round.round,
          quadraticRoundAbi,
          ['RoundMatched', 'ContributedPaid', 'MatchPaid', 'PoolRefunded'],
        ],
        [grievance?.register, arbiterRegisterAbi, ['ArbiterListed']],
        [grievance?.rail, grievanceRailAbi, ['CaseAdvanced', 'PanelRuled', 'CaseClosed']],
        [commons, commonsFundAbi, ['AwardPaid']],
      ] as const
      const sent = outcome.policies.map(({ name, settleTx }) => ({ what: name, hash: settleTx }))
      for (const [at, abi, names] of steps)
        for (const eventName of names) {
          const logs = await client.getContractEvents({ address: at, abi: abi as Abi, eventName, fromBlock: 0n })
          expect(logs, eventName).to.not.have.length(0)
          sent.push(...logs.map(({ transactionHash }) => ({ what: eventName, hash: transactionHash })))
        }
      for (const { what, hash } of sent)
        expect((await client.getTransaction({ hash })).from.toLowerCase(), what).to.equal(`0x${address}`)
    })

    it('nexus reconstruct says the same', async () => {
      const { settleTx } = policy('Tokyo earthquake')
      const { status, stdout, stderr } = await nexus(
        'reconstruct',
        settleTx,
        '--rpc',
        chain.url,
        '--store',
        store,
        '--json',
      )
      expect(status, stderr).to.equal(0)
      expect(JSON.parse(stdout)).to.include({ payoutTx: settleTx, ok: true })
    })

    it('an AI assistant is told why a cover paid, and what', async () => {
      const client = new Client({ name: 'stranger', version: '1.0.0' })
      const args = ['mcp', '--rpc', chain.url, '--manifest', layout.manifest, '--store', store]
      const options = { timeout: WITHIN_MS }
      await client.connect(
        new StdioClientTransport({
          command: path.resolve('nexus'),
          args,
          env: { ...compileCache, NEXUS_EVENT_CACHE: 'off' },
        }),
        options,
      )
      try {
        const { settleTx } = policy('Seattle driest 90 days')
        const call = { name: 'explain_payout', arguments: { transaction: settleTx } }
        const { content } = await client.callTool(call, options)
        const { isCorrect, covers } = JSON.parse(content[0]?.type === 'text' ? content[0].text : '{}')
        expect([isCorrect, covers[0].paid]).to.deep.equal([true, '142000 nxUSD'])
      } finally {
        await client.close()
      }
    })
  })

  /** The texts on the page of a receipt. */
  async function receiptAt(url: string) {
    const response = await fetch(new URL('nexus.json', url))
    const suite = await openSuite(readConfig(await response.json()))
    const receipt = await readReceipt(suite, new URL(url).hash.replace('#/r/', ''))
    if (!receipt) throw new Error(`no receipt at ${url}`)
    const { from, provider, state, all } = receipt
    const reason = await payoutBehind(suite, receipt, all)
    return { from, provider, state, money: moneyOf(receipt), tx: reason?.tx }
  }

  it('can be served again, after kill -9 too: the same chain, packs and documents, at the same addresses (deep)', async () => {
    let endpoints: Endpoints | undefined
    for (const signal of ['SIGKILL', 'SIGTERM'] as const) {
      const serving = await serve<Endpoints>('up', '--resume', '--json', '--dir', layout.root)
      try {
        const { subgraph, ...served } = serving.document
        expect(await look()).to.deep.equal(shown)
        expect(served.chain).to.equal(shown.chain)
        endpoints ??= { ...served, subgraph }
        expect({ ...served, subgraph: endpoints.subgraph }).to.deep.equal(endpoints)
        expect(await receiptAt(served.receipt ?? '')).to.deep.equal({
          from: 'Example Relief Fund',
          provider: 'Example Mobile Money',
          state: 'paid',
          money: { decimal: '58050.00', currency: 'KES' },
          tx: policy('Seattle driest 90 days').settleTx,
        })
        const { aepId, settleTx } = policy('Hualien earthquake')
        const response = await fetch(`${served.relayers[0]}/packs/${aepId}.zip`)
        expect(response.status).to.equal(200)
        const args = ['--rpc', served.chain, '--store', `${served.relayers[5]}`, '--json']
        expect((await nexus('reconstruct', settleTx, ...args)).status).to.equal(0)
      } finally {
        const gone = once(serving.process, 'exit')
        serving.process.kill(signal)
        expect((await gone)[0]).to.equal(signal === 'SIGTERM' ? 0 : null)
      }
    }
  })

  it('pays the household that complained once the time for an appeal is over, as docs/how-to/complaint.md says', async () => {
    const { caseId, complainant } = outcome.commons.grievance.practice
    const serving = await serve<Endpoints>('up', '--resume', '--json', '--dir', layout.root)
    try {
      const { chain } = serving.document
      const before = BigInt(await balanceOf(chain, complainant))
      const type = async (line = '') => {
        const { status, stdout, stderr } = await nexus(
          ...line.split(' '),
          '--rpc',
          chain,
          '--manifest',
          layout.manifest,
          '--json',
        )
        expect(status, `${line}: ${stderr}`).to.equal(0)
        return JSON.parse(stdout)
      }
      const [list, clock, show] = [...readFileSync('docs/how-to/complaint.md', 'utf8').matchAll(/^\.\/nexus (.*)$/gm)]
      const { cases } = await type(list?.[1])
      expect(cases).to.have.length(1)
      expect(cases[0]).to.include({ caseId, complainant, state: 'appealable' })
      await type(clock?.[1])
      // three quarters of 1,000, and the bond
      const isPaid = async () => `${BigInt(await balanceOf(chain, complainant)) - before}` === usd(760) || undefined
      await until(isPaid, { what: 'the compensation', withinMs: WITHIN_MS })
      expect(await type(show?.[1])).to.include({ state: 'closed' })
      const season = await fetch(`${serving.document.web}/play/season`)
      expect(await season.json()).to.deep.include({ problems: [] })
    } finally {
      await serving.stop()
    }
  })

  it('says that there is nothing to serve again where no run was made', async () => {
    const { status, stderr } = await nexus('up', '--resume', '--json', '--dir', path.join(root, 'none'))
    expect(status).to.equal(2)
    expect(JSON.parse(stderr.trim().split('\n').at(-1) ?? '')).to.include({ code: 'no-run' })
  })
})
