import { writeFileSync } from 'node:fs'
import { planDeclared } from '@nexus/actions/action'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { operatorBondsAbi } from '@nexus/chain/abi/OperatorBonds'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { pqKeyHashOf } from '@nexus/evidence/aep/receipt'
import { zipPack } from '@nexus/evidence/aep/zip'
import { unpackHeader } from '@nexus/kit/report'
import { accusationsMigration, createAccusations } from '@nexus/payout/keeper/accusations'
import type { AccuseDeps } from '@nexus/payout/keeper/accuse'
import { createEquivocations } from '@nexus/payout/keeper/equivocations'
import { accounts } from '@nexus/practice/local/accounts'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { registryMigration } from '@nexus/runtime/evidence-registry/registry'
import { httpTransport } from '@nexus/runtime/http/transport'
import { type Log, silentLog } from '@nexus/runtime/service/log'
import { currentCommittees } from '@nexus/staking/committee/committees'
import { topUp } from '@nexus/staking/operator-bonds/top-up'
import { expect } from 'chai'
import { type Hex, keccak256 } from 'viem'
import { rowOf } from '../../support/duties.ts'
import { listStakingDuties } from '../../support/staking-duties.ts'
import { samplePack } from '../evidence/aep/fixtures.ts'
import { anchorReport } from './anchor-report.ts'
import { serveGathered } from './gathered.ts'
import { type RecordsWorld, startRecords } from './records.ts'

const DAY = 86_400
const members = accounts.operators.slice(0, 4)

describe('bonds of operators, by command', () => {
  let w: RecordsWorld
  let bonds: { address: Hex; abi: typeof operatorBondsAbi }
  const time = (seconds: number) => new Date(seconds * 1_000).toISOString().replace('.000Z', 'Z')
  const files: string[] = []
  let activeFrom: number

  before(async () => {
    w = await startRecords({ start: '2027-01-01T00:00:00Z', hasFirstBonds: true })
    bonds = { address: w.manifest.operatorBonds as Hex, abi: operatorBondsAbi }
    for (const [n, { address }] of members.entries()) {
      const key = Buffer.alloc(1952, n)
      const registration = {
        ...{ version: 1, operator: address.toLowerCase(), url: `https://operator-${n}.example.org`, certificate: null },
        ...{ pqPublicKey: key.toString('base64'), pqPublicKeyHash: pqKeyHashOf(key) },
      }
      files.push(w.file(`operator-${n}.json`))
      writeFileSync(files[n] ?? '', JSON.stringify(registration))
    }
  })
  after(() => w?.stop())

  it('are posted, and the committee is announced with them', async () => {
    activeFrom = (await w.clock.nowSeconds()) + 3 * DAY
    const common = [...files, '--active-from', time(activeFrom)]
    const [asset] = Object.values(w.manifest.assets) as [Hex]
    const token = { address: asset, abi: testStablecoinAbi }
    for (const member of members) {
      await w.rpc.send(member, { ...token, functionName: 'mint', args: [member.address, 2n * 10n ** 10n] })
      const posted = await w.act(member, 'operator', 'bond', ...common)
      expect(posted.json().effects).to.include({ operator: member.address, bondAssets: '10000000000' })
    }
    const { stdout } = await w.nexus(accounts.governor, 'operator', 'committee', ...common)
    const [{ args }] = JSON.parse(stdout)
    await w.rpc.send(accounts.governor, {
      ...{ ...bonds, functionName: 'announce' },
      args: [args[0], args[1], args[2], BigInt(args[3]), args[4]],
    })
    expect(await committees()).to.deep.equal([{ isInForce: false, bonds: Array(4).fill('posted') }])
    await w.clock.moveTo(activeFrom + DAY)
    expect(await committees()).to.deep.equal([{ isInForce: true, bonds: Array(4).fill('posted') }])
    const { operators } = (await w.look('operator', 'list')).json()
    expect(operators.map((one: { operator: Hex }) => one.operator)).to.have.members(members.map(m => m.address))
  })

  /** As the web pages read them. */
  const committees = async () =>
    (await currentCommittees({ client: w.rpc.client, manifest: w.manifest })).map(({ isInForce, members }) => ({
      isInForce,
      bonds: members.map(({ bond }) => bond),
    }))

  /** The calls that a keeper sends when it knows one anchor, by the key of the call. */
  async function sentByKeeper(
    aepId: Hex,
    createWork: (deps: AccuseDeps & { store: Store; log: Log }) => (head: Head) => Promise<number>,
  ): Promise<string[]> {
    const store = openStore(':memory:', [registryMigration, accusationsMigration])
    const [event] = await w.rpc.client.getContractEvents({
      ...{ address: w.manifest.registry, abi: evidenceRegistryAbi, eventName: 'AepAnchored', strict: true },
      ...{ args: { aepId }, fromBlock: 0n },
    } as const)
    if (!event) throw new Error('the pack is not anchored')
    const { feedId, header, receiptsRoot } = event.args
    store.run(
      'INSERT INTO anchors VALUES (?, ?, 0, 1, ?, ?, ?, ?, ?)',
      ...[aepId, feedId, unpackHeader(header).sequence, header, receiptsRoot],
      ...[Number(event.blockNumber), event.transactionHash],
    )
    const queued: string[] = []
    const pass = createWork({
      chain: { client: w.rpc.client, config: w.manifest } as unknown as Chain, // the only parts that it uses
      store,
      submit: ({ key }) => queued.push(key) > 0,
      log: silentLog,
      bonds: bonds.address,
    })
    const { number, hash, timestamp } = await w.rpc.client.getBlock()
    const head = { number, hash, timestamp: Number(timestamp) } as unknown as Head
    expect(await pass(head)).to.equal(queued.length)
    store.close()
    return queued
  }

  it('are lost by who signed what the pack contradicts, and the operators are listed as they are', async () => {
    const pack = samplePack()
    await anchorReport(w, { ...pack.report, value: pack.report.value + 1n }, { members, signing: 3 })

    const packs = { zip: async () => zipPack(pack.files) }
    const sent = () => sentByKeeper(pack.aepId, deps => createAccusations({ ...deps, packs }))
    expect(await sent()).to.deep.equal([`accuse:${pack.aepId}`])

    const without = await w.nexus(accounts.keeper, 'operator', 'accuse', pack.aepId, ...w.on, '--key-env', 'THE_KEY')
    expect([without.status, without.error().code]).to.deep.equal([2, 'no-proof'])
    writeFileSync(w.file('pack.zip'), zipPack(pack.files))
    const accused = await w.act(accounts.keeper, 'operator', 'accuse', pack.aepId, '--pack', w.file('pack.zip'))
    expect(accused.json().effects).to.deep.equal({ aepId: pack.aepId, signers: 3, rewardAssets: '20000000' })

    expect(await sent(), 'nothing is left to take').to.deep.equal([])

    const { operators } = (await w.look('operator', 'list')).json()
    const byAddress = new Map(operators.map((one: { operator: Hex }) => [one.operator, one]))
    const none = { signed: 0, missed: 0, takenOver: 0, disputed: 0, voided: 0, slashedBonds: 0 }
    for (const [n, { address }] of members.entries())
      expect(byAddress.get(address)).to.include(
        n < 3 ? { ...none, signed: 1, voided: 1, slashedBonds: 1 } : { ...none, missed: 1, takenOver: 1 }, // it was the fourth's turn
      )
    const bonds = ['slashed', 'slashed', 'slashed', 'posted']
    expect(await committees()).to.deep.equal([{ isInForce: true, bonds }])
  })

  it('are lost by who signed two packs for one sequence, as an operator proves who had gathered signatures for the other', async () => {
    const common = [...files, '--active-from', time(activeFrom)]
    for (const member of members.slice(0, 2)) await w.act(member, 'operator', 'bond', ...common) // posted again
    const third = members[2] ?? expect.fail('no third member')
    const context = { chain: { client: w.rpc.client, manifest: w.manifest }, account: third.address }
    for (const call of (await planDeclared(context, topUp, {})).calls) await w.rpc.send(third, call)
    const { report } = samplePack()
    const anchored = { ...report, aepRoot: keccak256('0x01'), sequence: 2 }
    const other = { ...anchored, aepRoot: keccak256('0x02') }
    await anchorReport(w, anchored, { members, signing: 3 })
    const relayer = await serveGathered(w.manifest, other, anchored, { members, signing: 4 })

    const transport = httpTransport()
    const others = { transport, registry: w.manifest.registry, relayers: ['http://127.0.0.1:1', relayer.url] }
    const sent = () => sentByKeeper(anchored.aepRoot, deps => createEquivocations({ ...deps, ...others }))
    expect(await sent()).to.deep.equal([`accuse:${report.feedId}:2`])

    const args = ['operator', 'accuse', anchored.aepRoot, '--relayer', relayer.url]
    const { effects } = (await w.act(accounts.keeper, ...args)).json()
    expect(effects).to.deep.equal({ aepId: anchored.aepRoot, signers: 3, rewardAssets: '20000000' })
    const bonds = ['slashed', 'slashed', 'slashed', 'posted'] // the fourth signed one of the two
    expect(await committees()).to.deep.equal([{ isInForce: true, bonds }])

    expect(await sent(), 'nothing is left to take').to.deep.equal([])
    transport.close()
    await relayer.stop()
  })

  it('are given back after notice, or after the end of the committee', async () => {
    const [liar, , , honest] = members as [(typeof members)[0], unknown, unknown, (typeof members)[0]]
    const lost = await w.nexus(liar, 'operator', 'leave', ...w.on, '--key-env', 'THE_KEY', '--yes', '--json')
    expect([lost.status, lost.error().code]).to.deep.equal([2, 'no-bond'])
    const { effects } = (await w.act(honest, 'operator', 'leave')).json()
    const early = await w.nexus(honest, 'operator', 'leave', ...w.on, '--key-env', 'THE_KEY', '--yes', '--json')
    expect([early.status, early.error().code]).to.deep.equal([75, 'not-free'])
    const duties = async () =>
      (await listStakingDuties({ client: w.rpc.client, manifest: w.manifest }, honest.address)).map(({ kind }) => kind)
    expect(await duties()).to.deep.equal([])
    await w.clock.moveTo(Date.parse(effects.freeAt) / 1_000 + DAY)
    expect(await duties()).to.deep.equal(['staking.withdraw'])
    const [free] = await listStakingDuties({ client: w.rpc.client, manifest: w.manifest }, honest.address)
    expect(free && rowOf(free)).to.deep.equal([
      `Take back the bond of 10000 nxUSD for ${honest.address}`,
      'The money waits. Nothing is lost.',
    ])
    await w.act(honest, 'operator', 'leave')
    expect(await duties()).to.deep.equal([])
    const [asset] = Object.values(w.manifest.assets) as [Hex]
    const token = { address: asset, abi: testStablecoinAbi } as const
    const held = await w.rpc.client.readContract({ ...token, functionName: 'balanceOf', args: [honest.address] })
    expect(held).to.equal(2n * 10n ** 10n)
  })

  it('pay nobody for evidence that was right', async () => {
    const run = await w.nexus(accounts.keeper, 'operator', 'claim', '17', ...w.on, '--key-env', 'THE_KEY')
    expect([run.status, run.error().code]).to.deep.equal([2, 'no-such-policy'])
  })
})
