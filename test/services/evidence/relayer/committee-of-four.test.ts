import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Manifest } from '@nexus/chain/manifest'
import { readQuorumLoss } from '@nexus/cover/onchain/bonds'
import { anchoredReport } from '@nexus/evidence/onchain/anchored-report'
import { anchorKey, isAnchorKey } from '@nexus/evidence/relayer/gather'
import { idleCheck } from '@nexus/evidence/relayer/idle-check'
import { migrations } from '@nexus/evidence/relayer/state'
import { readCommitteeChoices } from '@nexus/governance/committee/next'
import { firstToLead } from '@nexus/kit/report'
import { deployNexus } from '@nexus/lib/testing'
import { makeReport } from '@nexus/payout/report/report'
import { accounts } from '@nexus/practice/local/accounts'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import { type Chain, connectChain } from '@nexus/runtime/chain/chain'
import { MULTICALL3 } from '@nexus/runtime/chain/profiles'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { createRegistry } from '@nexus/runtime/evidence-registry/registry'
import { openCalls } from '@nexus/runtime/sender/calls'
import { createSender, type SenderStep } from '@nexus/runtime/sender/sender'
import { chainSchema, transactionsSchema } from '@nexus/runtime/service/config'
import { silentLog } from '@nexus/runtime/service/log'
import { computeLoss, computeStakes, readExposure } from '@nexus/staking/committee/stakes'
import { readBondTerms } from '@nexus/staking/operator-bonds/terms'
import { expect } from 'chai'
import { encodeFunctionData, type Hex, keccak256, stringToHex, zeroHash } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { signAnchorCall } from '../../../../services/lib/src/testing/committee.ts'
import { dutiesIn, planDuty } from '../../../support/duties.ts'
import { type RecordsWorld, startRecords } from '../../cli/records.ts'
import { poolHelpers } from '../../lib/pool-fixtures.ts'
import { manualClock } from '../../runtime/support.ts'
import { samplePack } from '../aep/fixtures.ts'

const DAY = 86_400
const { governor: admin, keeper: other, underwriter: relayer, operators: seats } = accounts
const hash = (text: string) => keccak256(stringToHex(text))
class Killed extends Error {}

/** Its admin has paid all four bonds, and its first three members sign every report. */
describe('a committee of four', () => {
  let w: RecordsWorld
  let manifest: Manifest
  let chain: Chain
  let database: Store
  let snapshot: unknown
  const said = samplePack().report
  const network = () => ({ client: w.rpc.client, manifest })
  const sign = (feed: string, sequence = 1, receiptsRoot: Hex = hash('receipts')) =>
    signAnchorCall(network(), {
      ...said,
      feedId: hash(feed),
      aepRoot: hash(`${feed} ${sequence}`),
      sequence,
      configVersion: 1,
      receiptsRoot,
    })

  before(async () => {
    w = await startRecords({ start: '2018-01-01T00:00:00Z' })
    const owners = seats.slice(0, 6).map(({ address }) => address)
    ;({ manifest } = await deployNexus(poolHelpers(w).clientFor(admin), { seats: owners }))
  })
  after(() => w?.stop())
  beforeEach(async () => {
    snapshot = await w.rpc.request('evm_snapshot')
    chain = connectChain(chainSchema.parse({ chainId: 31337, rpcUrls: [w.chain.url], confirmations: 2 }))
    database = openStore(':memory:', migrations)
  })
  afterEach(async () => {
    database.close()
    await w.rpc.request('evm_revert', snapshot)
    await w.rpc.request('evm_setAutomine', true)
  })

  describe('whose relayer has several reports to anchor', () => {
    const FEEDS = ['a', 'b', 'c']
    let time: ReturnType<typeof manualClock>
    let sentBefore: number
    let reports: { key: string; to: Hex; data: Hex }[]
    const mine = () => w.rpc.request('evm_mine')
    const countSent = async () => (await w.rpc.client.getTransactionCount(relayer)) - sentBefore
    /** Each sender is a new process over the same database. */
    const start = (dieAfter?: SenderStep) =>
      createSender({
        chain,
        account: privateKeyToAccount(relayer.privateKey),
        calls: openCalls(database),
        clock: time.clock,
        log: silentLog,
        config: transactionsSchema.parse({}),
        errors: evidenceRegistryAbi,
        mayBatch: isAnchorKey,
        onStep(step) {
          if (step === dieAfter) throw new Killed(step)
        },
      })
    async function finish(sender = start()): Promise<void> {
      for (let pass = 0; pass < 10; pass++) {
        if ((await sender.step()) === undefined) break
        await mine()
      }
      const calls = openCalls(database)
      expect([...calls.inState('queued'), ...calls.inState('sent'), ...calls.inState('mined')]).to.deep.equal([])
      expect(listAlarms().filter(({ subject }) => /^(batch|anchor):/.test(subject))).to.deep.equal([])
    }
    /** The number of reports in each transaction that anchored any. */
    async function countAnchors(): Promise<number[]> {
      const filter = { address: manifest.registry, abi: evidenceRegistryAbi, eventName: 'AepAnchored' } as const
      const events = await w.rpc.client.getContractEvents({ ...filter, fromBlock: 0n })
      expect(events.map(({ args }) => args.feedId)).to.have.members(FEEDS.map(hash))
      return [...Map.groupBy(events, ({ transactionHash }) => transactionHash).values()].map(({ length }) => length)
    }
    function anchorByAnother(index: number) {
      const { to, data } = reports[index] ?? expect.fail('no report')
      return w.rpc.walletOf(other).sendTransaction({ to, data })
    }

    beforeEach(async () => {
      time = manualClock()
      sentBefore = await w.rpc.client.getTransactionCount(relayer)
      await w.rpc.request('evm_setAutomine', false)
      reports = []
      for (const feed of FEEDS) {
        const call = await sign(feed)
        reports.push({ key: anchorKey(hash(`${feed} 1`)), to: call.address, data: encodeFunctionData(call) })
      }
      for (const report of reports) start().submit(report)
    })

    it('sends one transaction, which shows the signatures that earn the fees', async () => {
      await finish()
      expect([await countAnchors(), await countSent()]).to.deep.equal([[3], 1])
      for (const feed of FEEDS) {
        const [, aepId, , header, signatures] = (await sign(feed)).args as Hex[]
        const found = await anchoredReport(w.rpc.client, manifest, aepId as Hex)
        expect(found).to.include({ header, signatures: signatures?.slice(0, 2 + 3 * 128) })
      }
    })

    it('sends them singly on a chain without Multicall3', async () => {
      await w.rpc.request('hardhat_setCode', MULTICALL3, '0x')
      await finish()
      expect([await countAnchors(), await countSent()]).to.deep.equal([[1, 1, 1], 3])
    })

    for (const [what, code, sent] of [
      ['would revert', '0x60006000fd', 3],
      ['would run out of gas', '0x5b600056', 3],
      ['succeeds and anchors nothing', '0x00', 4],
    ] as const)
      it(`sends them singly if the batch ${what}`, async () => {
        await w.rpc.request('hardhat_setCode', MULTICALL3, code)
        await finish()
        expect([await countAnchors(), await countSent()]).to.deep.equal([[1, 1, 1], sent])
      })

    it('leaves out one that another relayer has anchored', async () => {
      await anchorByAnother(1)
      await mine()
      await finish()
      expect([await countAnchors(), await countSent()]).to.deep.equal([[1, 2], 1])
    })

    it('anchors the others when another relayer overtakes the batch, which reverts', async () => {
      await start().step()
      const [batch = expect.fail('nothing was sent')] = openCalls(database).openAttempts()
      // This chain mines transactions in the order of their arrival.
      await w.rpc.request('hardhat_dropTransaction', batch.hash)
      await anchorByAnother(0)
      await w.rpc.request('eth_sendRawTransaction', batch.raw)
      await mine()
      expect((await w.rpc.client.getTransactionReceipt({ hash: batch.hash })).status).to.equal('reverted')
      await finish()
      expect([await countAnchors(), await countSent()]).to.deep.equal([[1, 2], 2])
    })

    for (const step of ['transaction-stored', 'transaction-sent', 'transaction-mined', 'call-confirmed'] as const)
      it(`pays once if it is killed after ${step}`, async () => {
        expect(await finish(start(step)).catch(error => error)).to.be.instanceOf(Killed)
        await finish()
        expect([await countAnchors(), await countSent()]).to.deep.equal([[3], 1])
      })

    it('replaces a batch that is stuck by one that pays more', async () => {
      const sender = start()
      await sender.step()
      const [first = expect.fail('nothing was sent')] = openCalls(database).openAttempts()
      await w.rpc.request('hardhat_dropTransaction', first.hash)
      await mine()
      await mine()
      time.pass(61_000)
      await finish(sender)
      const attempts = openCalls(database).attemptsOf(first.key)
      expect(attempts.map(({ nonce }) => nonce)).to.deep.equal([first.nonce, first.nonce])
      expect([await countAnchors(), await countSent()]).to.deep.equal([[3], 1])
    })

    for (const isOvertaken of [false, true])
      it(`anchors them again after a reorganisation${isOvertaken ? ' that has one of them' : ''}`, async () => {
        const before = await w.rpc.request('evm_snapshot')
        const sender = start()
        await sender.step()
        await mine()
        await sender.step()
        expect(openCalls(database).inState('mined')).to.have.length(1)
        await w.rpc.request('evm_revert', before)
        if (isOvertaken) await anchorByAnother(2)
        await mine()
        await finish()
        expect([await countAnchors(), await countSent()]).to.deep.equal([isOvertaken ? [1, 2] : [3], 1])
      })
  })

  describe('whose fourth member signs nothing', () => {
    const seat = seats[0].address
    let fourth: Hex
    let members: readonly Hex[]
    const dutiesOf = (account: Hex = seat) => dutiesIn(network(), account, /^staking\.replace/)
    async function listIdle(): Promise<string[]> {
      const registry = createRegistry(chain, database, { address: manifest.registry, fromBlock: 0 })
      await registry.sync()
      const alarms = (await idleCheck({ chain, database, registry }).run()).map(({ cause }) => cause?.subject ?? '')
      expect((await dutiesOf()).map(({ id }) => id.split(':')[2]?.toLowerCase())).to.deep.equal(alarms)
      return alarms
    }
    /** Anchors reports that were, or were not, the fourth member's turn to send. */
    async function anchor(feed: string, count: number, isItsTurn: boolean, receiptsRoot?: Hex): Promise<void> {
      for (let sequence = 1, left = count; left > 0; sequence++)
        if ((firstToLead(4, hash(feed), sequence) === 3) === isItsTurn) {
          await w.rpc.send(other, await sign(feed, sequence, receiptsRoot))
          left--
        }
    }

    before(async () => {
      const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
      ;[members] = await w.rpc.client.readContract({ ...registry, functionName: 'configuration', args: [1] })
      fourth = members[3] ?? expect.fail('no fourth member')
    })

    it('has no idle member while it is quiet, or while that member has missed fewer than three turns', async () => {
      await w.clock.moveBy(40 * DAY)
      expect(await listIdle()).to.deep.equal([])
      await anchor('rain', 4, false)
      await anchor('payments', 3, true, zeroHash)
      await anchor('wind', 2, true)
      expect(await listIdle()).to.deep.equal([])
      await anchor('heat', 1, true)
      expect(await listIdle()).to.deep.equal([fourth.toLowerCase()])
    })

    it('asks its seats for a replacement after 30 days, and evicts nobody', async () => {
      await anchor('rain', 3, true)
      await w.clock.moveBy(29 * DAY)
      expect(await listIdle()).to.deep.equal([])
      await w.clock.moveBy(DAY)
      expect(await listIdle()).to.deep.equal([fourth.toLowerCase()])
      expect(await dutiesOf(other.address)).to.deep.equal([])
      const [duty = expect.fail('no duty')] = await dutiesOf()
      expect(duty.text).to.include('a new member in its place')
      expect(duty.action.input['members']).to.equal(members.slice(0, 3).join(' '))
      const { candidates } = await readCommitteeChoices(network())
      expect(candidates.map(({ isMember, isIdle }) => isMember && isIdle)).to.deep.equal([false, false, false, true])

      const refusal = await planDuty(network(), seat, duty).catch(error => error)
      expect(refusal.code).to.equal('committee-size')
      // The seats may also keep it.
      const { calls } = await planDuty(network(), seat, duty, { members: members.join(' ') })
      for (const call of calls) await w.rpc.send(seats[0], call)
      expect(await dutiesOf(), 'a committee is proposed').to.deep.equal([])
    })
  })

  describe('whose bonds another account has paid', () => {
    it('loses nothing of its own by a lie', async () => {
      const terms = await readBondTerms(network())
      const [, , three] = computeStakes(await readExposure(network(), terms, 0n))
      expect(three).to.include({ can: 'lie', loseAssets: 0n, sponsoredAssets: 3n * terms.bondAssets })
      expect((await readQuorumLoss(network()))?.assets).to.equal(0n)
      const period = { from: '2018-01-01', to: '2019-01-01' }
      const { bonds, figures } = await makeReport(network(), {
        audience: 'supervisor',
        period,
        pools: null,
        pages: null,
      })
      expect(bonds).to.have.length(1)
      expect(bonds?.[0]).to.include({ operators: 4, quorum: 3, 'would lose': '0', 'paid by others': '30000' })
      expect(figures.find(({ id }) => id === 'quorum loses')?.value).to.equal('0')
    })

    it('counts the cheapest quorum if only some paid their own', () => {
      const lossOf = (ownBonds: number) => computeLoss(3, { operators: 4, bonds: 4, ownBonds, bondAssets: 10n })
      expect([1, 2, 3, 4].map(own => lossOf(own).loseAssets)).to.deep.equal([0n, 10n, 20n, 30n])
      expect(lossOf(3).sponsoredAssets).to.equal(10n)
    })
  })
})
