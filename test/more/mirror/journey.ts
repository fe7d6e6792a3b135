/** An admin follows docs/how-to/mirror.md, and a contract on the second chain reads her feed through everything that can happen to it. */
import { chmodSync, globSync, readFileSync, writeFileSync } from 'node:fs'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceMirrorAbi } from '@nexus/chain/abi/EvidenceMirror'
import { evidenceOutboxAbi } from '@nexus/chain/abi/EvidenceOutbox'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { feedAggregatorAbi } from '@nexus/chain/abi/FeedAggregator'
import { packAttestation, packHeader, ReportFlag, reportDigest } from '@nexus/kit/report'
import { DAY } from '@nexus/kit/time'
import { readKeeperConfig } from '@nexus/payout/keeper/config'
import { startKeeper } from '@nexus/payout/keeper/keeper'
import { openKey } from '@nexus/runtime/keys/keystore'
import { createLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import {
  type Address,
  concat,
  formatEther,
  type Hex,
  isAddressEqual,
  parseEther,
  parseSignature,
  serializeCompactSignature,
  signatureToCompactSignature,
  stringify,
  toHex,
  zeroHash,
} from 'viem'
import { readCommittedArtifact } from '../../../scripts/build/committed-artifacts.ts'
import { person } from '../../support/growing-network.ts'
import type { Sender } from '../../support/mailbox.ts'
import type { PlainNode } from '../../support/plain-node.ts'
import { eventually, until, WITHIN_MS } from '../../support/process.ts'
import { readSteps, shows } from '../guide/pages.ts'
import { startExplorer } from '../support/explorer.ts'
import { REVISION, SECOND_CHAIN, sendAs, startChain, startWorld, type World } from './world.ts'

export interface Bridge {
  homeMailbox: Address
  mailbox: Address
  /** The price of an outbox's message. */
  feeWei: bigint
  /** Gives the home mailbox its route to the second chain, or takes that away. */
  setServed(isServed: boolean): Promise<unknown>
  /** Carries every message that has not arrived yet. */
  relay(): Promise<unknown>
}

const PAGE = 'docs/how-to/mirror.md#Add the mirror'
const API_KEY = 'k3y0f7h3s3c0ndch41n0000'
const NO_COVERS = 'covers cannot be opened on a mirror'
const JANUARY_9 = Date.parse('2027-01-09') / 1_000

export function describeJourney(title: string, deployBridge: (home: Sender, away: Sender) => Promise<Bridge>): void {
  describe(title, () => {
    let world: World
    let bridge: Bridge
    let entry: Record<string, unknown> & { chain: object }
    let consumer: Address
    let subscriber: Address

    const manifest = () => world.folder.read('manifest.json')
    const record = () => manifest().mirrors.harbour
    const edit = (changes: object) => world.folder.edit({ mirrors: { harbour: { ...entry, ...changes } } })
    const readOutbox = (functionName: string) =>
      world.home.client.readContract({ address: record().outbox, abi: evidenceOutboxAbi, functionName })
    const readMirror = (functionName: string) =>
      world.away.client.readContract({ address: record().mirror, abi: evidenceMirrorAbi, functionName })
    const listRelayers = () =>
      Object.keys(world.folder.read('node/node.json').roles).filter(one => /^operator-\d$/.test(one))

    async function succeed(line: string): Promise<string> {
      const { status, stdout, stderr } = await world.type(line)
      expect(status, `${line}\n${stdout}${stderr}`).to.equal(0)
      return stdout
    }
    async function fail(line: string, signer = 0): Promise<string> {
      const { status, stdout, stderr } = await world.type(line, signer)
      expect(status, `${line}\n${stdout}`).to.not.equal(0)
      return stdout + stderr
    }
    async function transact(chain: PlainNode, n: number, call: object) {
      const hash = await sendAs(chain, n).wallet.writeContract({ ...call, chain: null })
      expect((await chain.client.waitForTransactionReceipt({ hash })).status).to.equal('success')
    }
    async function deployAway(name: string, args: unknown[] = []): Promise<Address> {
      const hash = await sendAs(world.away, 2).wallet.deployContract({
        ...readCommittedArtifact(name),
        args,
        chain: null,
      })
      return (await world.away.client.waitForTransactionReceipt({ hash })).contractAddress
    }

    /** What the contract on the second chain reads: a number of parcels, or the error with which it reverts. */
    const readParcels = (): Promise<number | string> =>
      world.away.client
        .readContract({
          address: consumer,
          abi: [
            ...readCommittedArtifact('FeedConsumers').abi,
            ...[...feedAggregatorAbi, ...evidenceMirrorAbi].filter(({ type }) => type === 'error'),
          ],
          functionName: 'checkedWad',
          args: [record().feeds.parcels.aggregator, BigInt(30 * DAY)],
        })
        .then(
          wad => Number(wad) / 1e18,
          error => error.cause?.data?.errorName ?? Promise.reject(error),
        )

    /** Both chains make blocks, and the bridge works unless it is silent, until something is true. */
    function waitFor(what: string, isTrue: () => Promise<unknown>, { isSilent = false } = {}) {
      async function look() {
        await Promise.all([world.home, world.away].map(chain => chain.request('evm_mine')))
        if (!isSilent) await bridge.relay()
        return (await isTrue()) || undefined
      }
      return until(look, { what, withinMs: WITHIN_MS, everyMs: 700 })
    }
    const waitForParcels = (wanted: number | string) =>
      waitFor(`the contract on the second chain to get ${wanted}`, async () => (await readParcels()) === wanted)

    const readNow = async () => Number((await world.home.client.getBlock()).timestamp)
    async function passHours(hours: number): Promise<void> {
      const time = (await readNow()) + hours * 3_600
      for (const chain of [world.away, world.home]) await chain.moveTo(time)
    }
    async function passWithServices(time: string): Promise<void> {
      await succeed(`clock ${time} --wait --ignore-duties`)
      await world.away.moveTo(await readNow())
    }

    /** The first three operators of committee 1 sign 125 parcels for 9 January, with their own keys. */
    async function signRevision(aepId: Hex, sequence: number) {
      const { registry, chainId } = manifest()
      const [operators] = await world.home.client.readContract({
        address: registry,
        abi: evidenceRegistryAbi,
        functionName: 'configuration',
        args: [1],
      })
      const { feedId } = record().feeds.parcels
      const report = {
        ...{
          feedId,
          aepRoot: aepId,
          receiptsRoot: zeroHash,
          value: 125n * 10n ** 8n,
          from: JANUARY_9,
          to: JANUARY_9 + DAY,
        },
        ...{ sequence, eql: 1, flags: ReportFlag.revision, configVersion: 1 },
      }
      const { keys } = world.folder.read('network.lock.json')
      const names = operators.slice(0, 3).map(one => Object.keys(keys).find(name => isAddressEqual(keys[name], one)))
      const signed = new Map<Hex, Hex>()
      for (const name of names) {
        const [keystoreFile, passphraseFile] = ['keystore.json', 'passphrase'].map(file =>
          world.folder.at(`node/${name}/${file}`),
        )
        const { account } = await openKey({ keystoreFile, passphraseFile })
        const signature = parseSignature(await account.sign({ hash: reportDigest(chainId, registry, report) }))
        signed.set(account.address, serializeCompactSignature(signatureToCompactSignature(signature)))
      }
      const { signers, signatures } = packAttestation(operators, signed)
      const header = packHeader(report, signers)
      return {
        names,
        anchorArgs: [feedId, aepId, zeroHash, header, signatures],
        proof: { feedId, aepId, receiptsRoot: zeroHash, header, signatures: concat([...signed.values()]) },
      }
    }
    let sequence: number

    before(async () => {
      world = await startWorld()
      bridge = await deployBridge(sendAs(world.home, 1), sendAs(world.away, 1))
      const { homeMailbox, mailbox } = bridge
      const [{ text }] = readSteps(PAGE)
      const written = JSON.parse(`{${text.replace(/,\n$/, '')}}`).mirrors.harbour
      entry = { ...written, homeMailbox, mailbox, chain: { id: SECOND_CHAIN, publicRpc: [world.away.url] } }
      expect(Object.keys(entry)).to.deep.equal(Object.keys(written))
    })
    after(() => world?.stop())

    it('refuses an entry that does not fit the chains, and names the cause', async () => {
      const stranger = person(2).address
      const refusals: [object, string][] = [
        [{ chain: { ...entry.chain, id: 10 } }, 'the endpoint serves chain 1337, but "id" is 10'],
        [{ mailbox: stranger }, `mirrors.harbour.mailbox: there is no contract at ${stranger} on chain 1337`],
        [{ homeMailbox: manifest().registry }, `homeMailbox: ${manifest().registry} on chain 31337 is no mailbox`],
        [{ domain: 7 }, 'has the domain 1337, and not 7'],
        [{ securityModule: stranger }, `securityModule: there is no contract at ${stranger}`],
        [{ securityModule: entry['mailbox'] }, 'on chain 1337 is no security module'],
        [{ maxFeesPerDay: formatEther(bridge.feeWei - 1n) }, 'so the keeper can send no value'],
        [{ chain: { ...entry.chain, rpcFile: 'absent' } }, 'rpcFile: absent does not exist'],
      ]
      for (const [changes, cause] of refusals) {
        edit(changes)
        expect(await world.folder.plan().catch(String)).to.include(cause)
      }
      edit({})
      await bridge.setServed(false)
      expect(await world.folder.apply().catch(String))
        .to.include('Hyperlane does not deliver from chain 31337 to chain 1337')
        .and.include('has no route to the domain 1337')
      edit({ ownRelayer: true })
      expect((await world.folder.plan()).changes.join())
        .to.include('deploy the mirror harbour')
        .and.not.include('limit the fees')
      edit({})
      await bridge.setServed(true)
      const [fee, daily, urgent] = [1n, 30n, 100n].map(times => `${formatEther(times * bridge.feeWei)} ether`)
      expect((await world.folder.plan()).changes.join()).to.include(
        `Hyperlane asks ${fee} for a message, and the keeper pays at most ${daily} a day, and ${urgent} for a retraction`,
      )
      const bare = await startChain(31_338)
      edit({ chain: { id: 31_338, publicRpc: [bare.url] } })
      const withoutFactory = await world.folder.plan().catch(String)
      await bare.stop()
      expect(withoutFactory).to.include('on chain 31338, the Safe Singleton Factory is missing')
      edit({ gas: '2000' })
      const refused = await world.folder.apply().catch(error => error)
      expect(refused.code).to.equal('not-funded')
      expect(refused.message).to.match(
        new RegExp(`nothing was sent: send at least 1000\\.\\d+ ether on chain 1337 to ${person(0).address}`),
      )
      expect(await world.away.client.getTransactionCount(person(0))).to.equal(0)
    })

    it('is set up by the commands of the page, after an apply that was interrupted', async () => {
      edit({})
      await world.startNode()
      const interrupt = (line: string) => void (line.includes('EvidenceOutbox') && expect.fail('interrupted'))
      expect(await world.folder.apply(0, interrupt).catch(String)).to.include('interrupted')
      const sentAtHome = await world.home.client.getTransactionCount(person(0))
      const steps = readSteps(PAGE).filter(step => step.kind === 'type')
      expect(steps).to.have.length(3)
      for (const { text, expected } of steps) {
        const output = await succeed(text.replace('nexus ', ''))
        expect(shows(output, expected), `${text}\n${output}`).to.equal(true)
        expect(output).to.not.include('restart the node')
      }
      const funding = bridge.feeWei * 100n > parseEther(world.folder.read('network.json').funding.gas) ? 1 : 0
      expect(await world.home.client.getTransactionCount(person(0))).to.equal(sentAtHome + funding)
      const keeper = world.folder.read('network.lock.json').keys.keeper
      const hundredTransactionsWei = 100n * 200_000n * (await world.away.client.getGasPrice())
      expect(await world.away.client.getBalance({ address: keeper })).to.be.above(hundredTransactionsWei)
      expect(await world.home.client.getBalance({ address: keeper })).to.be.above(50n * bridge.feeWei)
      expect((await world.folder.plan()).changes).to.deep.equal([])
      world.folder.edit({ mirrors: { dock: entry } })
      expect((await world.folder.plan()).changes.join())
        .to.include('rename the mirror harbour to dock')
        .and.not.match(/deploy the mirror|stop serving/)
      edit({})

      const aggregators = [
        [world.home, world.folder.read('network.lock.json').feeds.parcels.contract],
        [world.away, record().feeds.parcels.aggregator],
      ]
      for (const functionName of ['feedId', 'minWindowSeconds', 'maxWindowSeconds', 'maxAgeSeconds', 'minEql']) {
        const [atHome, mirrored] = await Promise.all(
          aggregators.map(([{ client }, address]) =>
            client.readContract({ address, abi: feedAggregatorAbi, functionName }),
          ),
        )
        expect(mirrored, functionName).to.equal(atHome)
      }
    })

    it('publishes the sources of the feed and its mirror on both chains, with the arguments that the chains show', async () => {
      const explorer = await startExplorer([world.home.url, world.away.url], { hasTraces: true })
      explorer.state.isFreePlan = true
      const names = 'EvidenceOutbox EvidenceMirror EvidenceGateway:harbour FeedAggregator'
      await succeed(`deploy publish ${names} --verifier etherscan --verifier-url ${explorer.url}`).finally(
        explorer.stop,
      )
      const { outbox, mirror, gateway, feeds } = record()
      const atHome = world.folder.read('network.lock.json').feeds.parcels.contract
      const addresses = [outbox, mirror, gateway, feeds.parcels.aggregator, atHome]
      expect([...explorer.verified.keys()]).to.have.members(addresses.map(one => one.toLowerCase()))
    })

    it('gives a contract on the second chain a final value, and delivers it to a subscriber', async () => {
      consumer = await deployAway('FeedConsumers')
      subscriber = await deployAway('LatestReading', [record().gateway, record().feeds.parcels.feedId, 0, 1])
      expect(await readParcels()).to.be.a('string')
      await passWithServices('+2h')
      await waitForParcels(120)
      const call = { address: subscriber, abi: readCommittedArtifact('LatestReading').abi, functionName: 'latest' }
      await waitFor('the delivery', async () => (await world.away.client.readContract(call)).includes(120n * 10n ** 8n))
    })

    it('gives it the revision, although the keeper is killed while it sends that', async () => {
      const { home } = world
      const registry = { address: manifest().registry, abi: evidenceRegistryAbi }
      const [latest] = await home.client.readContract({
        ...registry,
        functionName: 'latestOf',
        args: [record().feeds.parcels.feedId],
      })
      sequence = latest.sequence + 1
      await transact(home, 2, {
        ...registry,
        functionName: 'anchor',
        args: (await signRevision(REVISION, sequence)).anchorArgs,
      })
      await home.request('evm_setAutomine', false)
      await passHours(2)
      await eventually("the keeper's transaction to the outbox", async () => {
        const { transactions } = await home.client.getBlock({ blockTag: 'pending', includeTransactions: true })
        if (transactions.some(({ to }) => to && isAddressEqual(to, record().outbox))) return true
        if (transactions.length > 0) await home.request('evm_mine')
      })
      const { services } = await (await fetch(`http://127.0.0.1:${world.port}/ready`)).json()
      process.kill(services.find(({ name }) => name === 'keeper').pid, 'SIGKILL')
      await home.request('evm_setAutomine', true)
      expect(await readParcels()).to.equal(120)
      await waitForParcels(125)
      expect([await readOutbox('count'), await readMirror('count')]).to.deep.equal([2n, 2n])
    })

    it('makes it revert when the revision is proved false', async () => {
      const bonds = { address: manifest().operatorBonds, abi: evidenceBondsAbi }
      const proofs = [await signRevision(REVISION, sequence), await signRevision(toHex(1, { size: 32 }), sequence)]
      await transact(world.home, 2, {
        ...bonds,
        functionName: 'accuseEquivocation',
        args: proofs.map(one => one.proof),
      })
      await transact(world.home, 0, { ...bonds, functionName: 'declareCulpable', args: [REVISION, zeroHash] })
      await waitForParcels('Rounds_Flawed')
      expect(await readMirror('count')).to.equal(3n)
    })

    it('keeps the outgoing operators until the hand-over is accepted, and then has values of the new committee', async () => {
      const { folder, port } = world
      const { names: liars } = await signRevision(REVISION, sequence)
      const staying = folder.read('network.json').operators.filter(({ name }) => !liars.includes(name))
      const joining = [5, 6, 7].map(n => ({ name: `operator-${n}`, url: `https://127.0.0.1:${port + 20 + n}` }))
      folder.edit({ operators: [...staying, ...joining] })
      await folder.apply()
      const first = await readMirror('committee')
      await passHours(3)
      const { left } = await folder.apply()
      expect(left.waits.join()).to.include(`the node keeps ${liars.toSorted().join(', ')} until the mirror harbour`)
      expect(listRelayers()).to.have.length(7)
      expect(await readOutbox('committee'), 'the new committee has anchored nothing').to.equal(first)

      world.rows.push({ day: '2027-01-10', parcels: 139 })
      await passWithServices('2027-01-11T06:00:00Z')
      await waitForParcels(139)
      expect(await readMirror('committee')).to.not.equal(first)
      await folder.apply()
      expect(listRelayers()).to.have.members([...staying, ...joining].map(({ name }) => name))
    })

    it('has a doctor that notices another first committee, another pairing and other code', async () => {
      const examine = async (changes: object) => {
        world.folder.write('edited.json', { ...manifest(), mirrors: { harbour: { ...record(), ...changes } } })
        const { stdout } = await world.type('doctor --manifest edited.json --json')
        return JSON.parse(stdout).findings.find(({ check }) => check === 'mirrors')
      }
      expect(await examine({})).to.include({ state: 'good' })
      expect(await examine({ firstCommittee: 2 }))
        .to.include({ state: 'bad' })
        .and.property('found')
        .include('did not begin with committee 2')
      expect((await examine({ domain: 7 })).found).to.include('sends to another chain, mailbox or domain')
      expect((await examine({ mirror: consumer })).found).to.include('does not have the code of EvidenceMirror')
      expect(await fail('deploy verify --manifest edited.json')).to.include('does not have the code of EvidenceMirror')
    })

    it('opens no cover on the mirror, whoever points a command or a keeper at it', async () => {
      const { folder, away } = world
      const { systems: _, mirrors: __, ...whole } = manifest()
      folder.write('whole.json', { ...whole, mirrors: manifest().mirrors })
      folder.write('edited.json', { ...whole, chainId: SECOND_CHAIN, registry: record().mirror })
      folder.write('pool.json', {})
      for (const line of [
        'deploy apply --yes',
        'deploy verify --manifest edited.json',
        'pool create pool.json --yes --manifest whole.json',
        'pool create pool.json --yes --manifest edited.json',
      ])
        expect(await fail(`${line} --rpc ${away.url}`), line).to.include(NO_COVERS)

      const { mirrors, network, ...config } = readKeeperConfig(folder.at('node/keeper/keeper.json'))
      const chain = { ...config.chain, chainId: SECOND_CHAIN, rpcUrls: [away.url], registry: record().mirror }
      const log = createLog('keeper', 'warn', folder.at('other.log'))
      const own = { chain, listen: { host: '127.0.0.1', port: 0 }, databaseFile: folder.at('other.db') }
      const keeper = await startKeeper({ ...config, ...own }, { log })
      await eventually(
        "the keeper's refusal",
        async () => readFileSync(folder.at('other.log'), 'utf8').includes(NO_COVERS) || undefined,
      ).finally(keeper.stop)
    })

    it('keeps an endpoint with a key out of all files but node.json', async () => {
      const { folder, away } = world
      writeFileSync(folder.at('second.rpc'), `${away.url}/?key=${API_KEY}\n`)
      chmodSync(folder.at('second.rpc'), 0o600)
      const before = folder.read('node/node.json').revisions.keeper
      edit({ chain: { ...entry.chain, rpcFile: 'second.rpc' } })
      expect(stringify(await folder.apply())).to.not.include(API_KEY)
      const files = globSync('**/*.json', { cwd: folder.at('') })
      expect(files.filter(name => readFileSync(folder.at(name), 'utf8').includes(API_KEY))).to.deep.equal([
        'node/node.json',
      ])
      expect(readFileSync(folder.at('.gitignore'), 'utf8')).to.include('second.rpc')
      expect(readKeeperConfig(folder.at('node/keeper/keeper.json')).mirrors.harbour.chain.rpcUrls[0]).to.include(
        API_KEY,
      )
      expect(folder.read('node/node.json').revisions.keeper).to.not.equal(before)
    })

    it('refuses other feeds under the same name, outlasts an outage of the second chain, and ends a removed mirror', async () => {
      const { folder, away } = world
      const { feeds } = folder.read('network.json')
      folder.edit({ feeds: { ...feeds, more: { ...feeds.parcels, decimals: 2 } } })
      edit({ feeds: ['parcels', 'more'] })
      expect(await folder.plan().catch(String))
        .to.include('mirrors.harbour: feeds cannot change')
        .and.include(record().mirror)
      folder.edit({ feeds })

      for (const [messages, says] of [
        [0n, 'can send no value'],
        [100_000n, 'could take that much every day'],
      ] as const) {
        edit({ maxFeesPerDay: formatEther(messages * bridge.feeWei) })
        expect((await folder.plan()).warnings.join()).to.include(says)
      }
      edit({ maxFeesPerDay: formatEther(300n * bridge.feeWei) })
      expect((await folder.plan()).warnings.join()).not.to.include('maxFeesPerDay')

      edit({})
      await bridge.setServed(false)
      expect((await folder.plan()).warnings.join()).to.include('the mirror harbour gets no values')
      await away.stop()
      expect((await folder.plan()).waits.join()).to.include('Apply again when chain 1337 answers')

      folder.edit({ mirrors: undefined })
      expect((await folder.apply()).done.join()).to.include('stop serving the mirror harbour')
      expect(record().ended).to.equal(true)
      expect(readKeeperConfig(folder.at('node/keeper/keeper.json'))).to.not.have.property('mirrors')
      expect(folder.read('node/node.json').endpoints).to.have.keys('31337')
    })
  })
}
