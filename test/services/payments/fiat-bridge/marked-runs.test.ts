import { writeFileSync } from 'node:fs'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { anchorStateOf } from '@nexus/chain/states'
import { signReport } from '@nexus/evidence/relayer/signatures'
import { roleId } from '@nexus/governance/powers/roles'
import { accounts } from '@nexus/practice/local/accounts'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { openStore } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import type { Hex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { readClaims } from '../../../../services/cover/src/runs/claims.ts'
import { buildReturns, type LineState } from '../../../../services/cover/src/runs/formats.ts'
import { requireRun } from '../../../../services/cover/src/runs/history.ts'
import { readStates } from '../../../../services/cover/src/runs/states.ts'
import { buildVerdict } from '../../../../services/cover/src/runs/verdict.ts'
import { readTokenBalances } from '../../../../services/payments/src/accounts/tokens.ts'
import { encodeAnchor } from '../../../../services/payments/src/bridge/committee.ts'
import { memberMigrations } from '../../../../services/payments/src/bridge/member.ts'
import {
  answerCall,
  draftVerdict,
  requestedMessage,
  sealVerdict,
} from '../../../../services/payments/src/bridge/runs/protocol.ts'
import { planUnpaidLines } from '../../../../services/payments/src/bridge/runs/unpaid.ts'
import { openBlobs } from '../../../../services/payments/src/payouts/list-store/blobs.ts'
import { readCommittee, readLatestSequence } from '../../../../services/payments/src/store/onchain/read-committee.ts'
import { sendAndWait } from '../../../support/anvil.ts'
import { eventually } from '../../../support/process.ts'
import { seller } from '../premiums/seller.ts'
import { alarm, DAY, type RunsBridge, startRunsBridge, TOKEN } from './runs-world.ts'

describe('a marked run, before a running committee (INV-RUN-11)', () => {
  let w: RunsBridge
  before(async () => {
    w = await startRunsBridge(100, { isMarked: true })
    await w.deposit(100)
  })
  after(() => w?.stop())

  const wait = (days: number) => w.world.clock.moveBy(days * DAY)
  const registry = () => ({ address: w.network.manifest.registry, abi: evidenceRegistryAbi })
  const readAnchors = () =>
    w.network.client.getContractEvents({ ...registry(), eventName: 'AepAnchored', fromBlock: 0n, strict: true })
  async function show(runId: Hex): Promise<string> {
    const view = await w.reader.read()
    const [{ stateOf }, { isClaimed }] = [await readStates(view, runId), await readClaims(view, runId)]
    const length = requireRun(view, runId).run.count
    return Array.from({ length }, (_, n) => `${stateOf(n)}${isClaimed(n) ? '?' : ''}`).join(' ')
  }
  /** Lets the challenge window of each verdict pass. */
  const decided = (runId: Hex, states: string) =>
    eventually(states, async () => {
      if ((await show(runId)) === states) return true
      const finalAt = (await readAnchors()).at(-1)?.args.finalAt ?? 0
      if (finalAt > (await w.world.clock.nowSeconds())) await w.world.clock.moveTo(finalAt)
      return undefined
    })
  async function draft(runId: Hex, ...findings: LineState[]) {
    const view = await w.reader.read()
    const findingOf = (number: number) => findings[number] ?? 'open'
    const nowSeconds = Number((await w.network.client.getBlock()).timestamp)
    const pack = await draftVerdict(view, requireRun(view, runId), { findingOf, nowSeconds, lastSequence: 0 })
    const anchored = await readLatestSequence(w.network.client, registry().address, pack.feedId)
    pack.sequence = Math.max(pack.sequence, anchored + 1)
    return { pack, ...sealVerdict(pack), ...(await buildVerdict(view, runId, findingOf)) }
  }
  async function takeByHand(count: number) {
    const run = await w.draft(count)
    await run.open()
    await w.send({ ...w.at, functionName: 'take', args: [run.run] }, seller)
    return run
  }
  /** With the keys of a quorum, and without their members. */
  async function anchorByHand({ reportOf }: Awaited<ReturnType<typeof draft>>) {
    const { client, manifest } = w.network
    const committee = await readCommittee(client, manifest.registry)
    const report = reportOf(committee.version)
    const replies = await Promise.all(
      accounts.operators.slice(2).map(async ({ privateKey }) => ({
        signature: await signReport(manifest, report, privateKeyToAccount(privateKey)),
      })),
    )
    const { data } = await encodeAnchor(manifest, committee, report, replies)
    await sendAndWait(w.world.rpc, accounts.deployer, { to: manifest.registry, data: data ?? expect.fail() })
  }

  it('owes a line that the bridge gave back only after a verdict, and costs an honest provider nothing', async () => {
    // paid; reversed; refused; above the rate, and so never sent
    const run = await w.draft(4, { 3: { amount: 10_001n } })
    await run.open()
    await w.startBridge()
    await run.handed(0, 1, 2)
    run.answer({ 0: 'Completed', 1: 'Completed', 2: 'Failed' })
    await run.anchored(0, 1)
    const { length } = await readAnchors()
    run.answer({ 2: 'Failed' }, ['files'])
    await wait(0.1)
    await eventually('the second verdict', async () => (await readAnchors()).length > length || undefined)
    expect(await show(run.runId)).to.equal('open open open? open?')

    const { pack } = await draft(run.runId, 'paid', 'paid')
    async function askAsProvider(asked: typeof pack) {
      const message = requestedMessage(sealVerdict(asked).aepId)
      const signature = await privateKeyToAccount(seller.privateKey).signTypedData(message)
      const request = { method: 'POST', headers: { 'content-type': 'application/json' } }
      return (
        await fetch(`${w.urls[1]}/verdicts`, { ...request, body: JSON.stringify({ ...asked, signature }) })
      ).json()
    }
    expect(JSON.stringify(await askAsProvider({ ...pack, sequence: pack.to }))).to.contain('reserved for a member')
    expect(await askAsProvider(pack)).to.deep.equal({
      problem: 'the verdict does not repeat what a pending one says of line 2',
    })
    const early = planUnpaidLines(w.network, await w.reader.read(), { runId: run.runId, lines: [3] }, w.urls)
    expect(await early.catch(String)).to.contain('0 of 5 needed members confirm this: the provider may send until')

    await decided(run.runId, 'paid paid returned open?')
    run.answer({ 1: 'Reversed' })
    writeFileSync(w.world.file('unpaid.txt'), run.runId)
    await wait(20)
    await decided(run.runId, 'paid returned returned returned')
    await run.reaches('paid returned returned returned')
    expect(await run.totals()).to.deep.equal({ paid: 1, returned: 3, held: 1 })
    expect(await w.readDeposit()).to.equal(100)
    expect(run.timesSent()).to.deep.equal([1, 1, 1, 0])
  })

  describe('without a bridge', () => {
    const turnMs = 100
    before(async () => {
      await w.stopBridge()
      await w.restartMember({ members: w.urls.slice(1), turnMs, unpaidFile: w.world.file('own-unpaid.txt') })
    })

    it('is decided by the members, whatever the provider gives back, also after the bond has left', async () => {
      const run = await takeByHand(4)
      run.answer({ 0: 'Completed', 1: 'Completed', 2: 'Completed' })
      const list = buildReturns(
        run.runId,
        [0, 1].map(number => ({ number, assets: TOKEN })),
      )
      await w.lists.publish(list)
      await w.send({ ...w.at, functionName: 'giveBack', args: [run.run, list.root, 0n, 0n] }, seller)
      await wait(21)
      await decided(run.runId, 'paid? paid? paid open')
      expect(await alarm('lines-undecided')).to.contain(run.paymentOf(3))
      await wait(92)
      await decided(run.runId, 'paid? paid? paid returned')
      const { holdings } = await readTokenBalances(w.network, seller.address, [run.run.asset], Infinity)
      expect(holdings[0]).to.include({ claimedAssets: TOKEN })

      await w.send({ ...w.at, functionName: 'releaseBond', args: [run.run] })
      const before = await w.readDeposit()
      run.answer({ 1: 'Reversed', 2: 'Reversed' })
      await decided(run.runId, 'paid? returned returned returned')
      expect(await w.readDeposit()).to.equal(before - 1)
    })

    it('gets a new verdict for one whose list no store has, without the finding that only its leader has', async () => {
      const run = await takeByHand(3)
      const lost = await draft(run.runId, 'paid', 'returned')
      await anchorByHand(lost)
      expect(await alarm('evidence-not-checked')).to.contain(lost.aepId)
      writeFileSync(w.world.file('own-unpaid.txt'), run.runId)
      await wait(21)
      await w.send({ ...answerCall(run.run, lost.pack), address: w.at.address })
      run.answer({ 0: 'Completed', 1: 'Reversed' })
      await decided(run.runId, 'paid returned open')
      expect((await readStates(await w.reader.read(), run.runId)).isFunded(1)).to.equal(true)
    })

    it('has a false verdict disputed', async () => {
      const { client, manifest } = w.network
      const hash = await w.world.rpc.walletOf(accounts.deployer).deployContract({
        abi: disputeBondAbi,
        bytecode: ownArtifact('DisputeBond').bytecode,
        args: [manifest.registry, manifest.assets['nxUSD'] ?? expect.fail(), TOKEN, seller.address],
      })
      const args = [roleId('DISPUTER'), (await client.waitForTransactionReceipt({ hash })).contractAddress, 0]
      await w.send({ address: manifest.accessManager, abi: accessManagerAbi, functionName: 'grantRole', args })
      await w.mint(accounts.operators[0]?.address ?? '0x', TOKEN)
      const run = await takeByHand(1)
      run.answer({ 0: 'Completed' })
      const lie = await draft(run.runId, 'returned')
      await w.lists.publish(lie.list)
      await w.stopMember()
      const store = openStore(w.firstConfig.databaseFile, memberMigrations)
      for (const node of lie.listNodes()) openBlobs(store, { nowMs: Date.now }).keep(node, 'other stores')
      store.close()
      await anchorByHand(lie)
      await w.restartMember({ turnMs })
      expect(await alarm('false-evidence')).to.contain('the provider has paid line 0')
      await eventually('the dispute', async () => {
        const state = await client.readContract({ ...registry(), functionName: 'stateOf', args: [lie.aepId] })
        return anchorStateOf(state) === 'disputed' || undefined
      })
    })
  })
})
