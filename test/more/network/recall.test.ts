import { checkCertificates } from '@nexus/deploy/doctor/certificates'
import { createCapReader } from '@nexus/evidence/recall/caps'
import { createSuspensionCheck } from '@nexus/evidence/recall/suspension'
import { getCover, openPool } from '@nexus/lib/actions'
import { connectChain } from '@nexus/runtime/chain/chain'
import { openStore } from '@nexus/runtime/database/sqlite'
import { createRegistry } from '@nexus/runtime/evidence-registry/registry'
import { chainSchema } from '@nexus/runtime/service/config'
import { expect } from 'chai'
import type { Hex } from 'viem'
import { person } from '../../support/growing-network.ts'
import {
  ADMIN,
  type Offered,
  openRecallNetwork,
  PUBLISHER,
  type RecallNetwork,
  STRANGER,
  USD,
} from '../../support/recall-network.ts'
import { secondsAt } from '../support/installed-network.ts'

const holder = person(20).address
const seats = [1, 2, 3, 4, 5, 6].map(n => ({ name: `Seat ${n}`, owner: person(n).address, until: `2017-0${n}-01` }))
const SUMMER = { from: secondsAt('2015-06-01'), to: secondsAt('2015-08-01') }
const codeOf = (work: Promise<unknown>) =>
  work.then(
    () => 'no error',
    error => error.code,
  )

function helpersOf(get: () => RecallNetwork) {
  const json = async (line: string, signer = ADMIN) => JSON.parse(await get().run(`${line} --json`, signer))
  return {
    json,
    async open(options: Parameters<RecallNetwork['createPool']>[0]) {
      const w = get()
      const pool = await w.createPool(options)
      return openPool(w.clientOf(ADMIN), { manifest: w.manifest(), pool, skipRehearsal: true, allowUnmeasured: true })
    },
    async handOver(): Promise<void> {
      get().write('seats.json', { version: 1, disputeBond: '500 nxUSD', seats })
      await get().run('deploy hand-over seats.json --yes')
    },
    /** The first seat has voted already. @returns what the seats were shown */
    async pass(decisionId: Hex, voters: number): Promise<string> {
      const w = get()
      for (let seat = 1; seat < voters; seat++)
        await w.run(`nvm vote --decision ${decisionId} --seat ${seat} --choice yes --reason agreed --yes`, seat + 1)
      const shown = await w.run(`nvm show --decision ${decisionId}`)
      await w.passDays(3)
      await w.run(`nvm execute --decision ${decisionId} --yes`)
      return shown
    },
    /** Returns the cap that an operator obeys in the summer, with these covers sold. */
    capForOperator({ feedId }: Offered, sold: readonly object[] = []): Promise<number> {
      const w = get()
      const { chainId, registry: address, registries, earlier } = w.manifest()
      const chain = connectChain(chainSchema.parse({ chainId, rpcUrls: [w.chain.url] }))
      const components = registries?.component
      const registry = createRegistry(chain, openStore(':memory:', []), { address, components, fromBlock: 0 })
      const unpaid = { sold: async () => sold as never }
      const readCap = createCapReader({ chain, registry, unpaid }, { components, capsRegistry: earlier?.[0]?.registry })
      return readCap({ feedId, ...SUMMER })
    },
  }
}

describe('a recall on a new network', function () {
  this.bail(true)
  let w: RecallNetwork
  let sold: Offered
  let late: Offered
  let plain: Offered
  let model: Hex
  const { json, open, handOver, pass, capForOperator } = helpersOf(() => w)

  before(async () => {
    w = await openRecallNetwork()
    sold = await w.offer()
    late = await w.offer({ season: '06-01..07-30' })
    plain = await w.offer({ isStated: false })
  })
  after(() => w?.stop())

  async function isMeasured({ feed, coverId }: Offered): Promise<boolean> {
    const { contracts, registries } = w.manifest()
    const chain = { coverPools: contracts?.['CoverPools'], components: registries?.component, fromBlock: 0 }
    const check = createSuspensionCheck({ client: w.chain.client, clock: { nowMs: () => 0 } }, chain)
    return (await check(feed, { coverId, soldAssets: 900n * USD })) === undefined
  }

  it('shows code that was never certified, and refuses a cover above the level of a certificate', async () => {
    expect(await w.run(`pool show ${sold.coverId}`)).to.match(
      /code +model \S+@[\d.]+ never certified, reader never certified/,
    )
    model = await w.certify('model', sold.feed.modelCodeHash, { eql: 1, expires: '2015-02-01' })
    expect(await codeOf(open({ season: '06-02..07-31' }))).to.equal('weak-certificate')
    expect(await codeOf(open({ season: '06-02..07-31', isStated: false }))).to.equal('no error')
  })

  it('sells on a certificate that has ended, and a stranger’s link changes nothing', async () => {
    await w.moveTo('2015-03-01')
    await w.buy(sold, holder)
    await w.run(`registry link-feed --feed ${sold.feedId} --yes`, STRANGER)
    expect([await w.capOf(sold), await capForOperator(sold)]).to.deep.equal([4, 4])
  })

  it('stops the sales of a suspended reader, until the case is dismissed', async () => {
    await w.certify('data-source', plain.feed.source.codeHash)
    await w.run('registry suspend-urgently data-source --reason "it skips rows" --yes')
    expect(await codeOf(w.buy(plain, holder))).to.equal('recalled')
    await w.run('registry dismiss data-source --reason "it does not" --yes')
    expect(await codeOf(w.buy(plain, holder))).to.equal('no error')
  })

  it('says what rests on a model, and that a suspension of an agent does nothing', async () => {
    await w.run('registry certify model --cl 1 --eql 3 --expires 2016-12-01 --reason checked --yes')
    const { exposure } = await json('registry show model')
    expect(exposure.covers.map((one: { coverId: Hex }) => one.coverId)).to.have.members([sold.coverId, plain.coverId])
    expect(exposure.totals[0]).to.include({ count: 2, openAssets: `${1_800n * USD}` })
    expect(exposure.covers[0]).to.include({ from: '2015-06-01T00:00:00Z', to: '2015-08-01T00:00:00Z' })
    expect(exposure.refundedBySuspension).to.deep.equal([])
    const propose = `--kind agent --name bot --component-version 1.0.0 --content ${model} --sbom network.json --uri https://example.org`
    await w.run(`registry propose ${propose} --yes`, PUBLISHER)
    await w.run('registry certify bot --cl 1 --eql 1 --expires 2016-12-01 --reason checked --yes')
    expect(await w.preview('registry suspend-urgently bot --reason rude')).to.match(/effect +none/)
  })

  it('sells and opens nothing on a suspended or delisted model, at any level, linked or not', async () => {
    expect(await w.preview('registry suspend-urgently model --reason wrong'))
      .to.include('2 covers insure 1800 nxUSD')
      .and.to.include('still get evidence')
    for (const step of ['suspend-urgently', 'confirm', 'answer', 'delist']) {
      await w.run(`registry ${step} model --reason wrong --yes`, step === 'answer' ? PUBLISHER : ADMIN)
      for (const one of [sold, plain]) expect(await codeOf(w.buy(one, holder)), step).to.equal('recalled')
    }
    for (const isStated of [true, false])
      expect(await codeOf(open({ season: '06-03..07-31', startsAt: '2015-04-01', isStated }))).to.equal('recalled')
    const refusal = await w.refuse(`pool buy ${plain.poolId} --offer 0 --amount "1 nxUSD" --allow-unmeasured --yes`)
    expect(refusal).to.include({ code: 'recalled' })
    expect(refusal.message).to.include(`its model is delisted in the component registry, as ${model}`)
    expect(await getCover(w.clientOf(ADMIN), { manifest: w.manifest(), coverId: plain.coverId })).to.include({
      sale: 'suspended',
      suspension: 'recalled',
    })
    expect(await w.run(`pool show ${plain.coverId}`)).to.match(/model [\w-]+@[\d.]+ delisted/)
  })

  it('has operators measure what was sold before, and nothing that was bought only since', async () => {
    await w.buyDirectly(late, holder)
    expect([await isMeasured(sold), await isMeasured(late), await capForOperator(sold)]).to.deep.equal([true, false, 4])
  })

  it('stops the evidence by a ratification that shows the sums, at level 1 too, and resumes it', async () => {
    await handOver()
    const calls = await w.run(`registry stop-feeds --feeds ${plain.feedId} --reason wrong --as-calls`)
    w.write('stop.json', JSON.parse(calls))
    const { decisionId } = (await json('nvm open --seat 0 --calls stop.json --reason wrong --yes', 1)).effects
    await w.run(`nvm vote --decision ${decisionId} --seat 0 --choice yes --reason agreed --yes`, 1)
    expect((await json(`nvm show --decision ${decisionId}`)).class).to.equal('ratification')
    expect(await pass(decisionId, 4)).to.match(/without evidence by this: 1\. .* instead of up to 900 nxUSD being paid/)
    expect([await capForOperator(plain), await capForOperator(sold)]).to.deep.equal([0, 4])
    expect((await json('registry show model')).exposure.stoppedFeedIds).to.deep.equal([plain.feedId])
    const resume = JSON.parse(await w.run('registry resume-feeds --component model --reason mended --as-calls'))
    expect(resume[0]).to.deep.include({ function: 'resumeFeeds' })
    expect(resume[0].args[0]).to.deep.equal([plain.feedId])
  })
})

describe('a recall on a network from before 0.6.0', function () {
  this.bail(true)
  let w: RecallNetwork
  let sold: Offered
  let plain: Offered
  let model: Hex
  const { json, open, handOver, pass } = helpersOf(() => w)
  const certify = (eql: number, expires: string) =>
    w.run(`registry certify model --cl 1 --eql ${eql} --expires ${expires} --reason checked --yes`)
  async function findExposed(): Promise<string[]> {
    const findings = await checkCertificates({ client: w.chain.client, manifest: w.manifest() } as never)
    return findings.map(({ found }) => found)
  }
  const listDuties = async () =>
    (await json(`duties ${person(1).address}`)).duties.filter(
      ({ kind }: { kind: string }) => kind === 'nvm.protectCovers',
    )

  before(async () => {
    w = await openRecallNetwork({ isReleased: true })
    sold = await w.offer()
    plain = await w.offer({ isStated: false })
    model = await w.certify('model', sold.feed.modelCodeHash, { eql: 1 })
    await w.moveTo('2015-03-01')
  })
  after(() => w?.stop())

  it('refuses a sale that a cap could harm, and no other', async () => {
    // The cover needs level 2, and its packs have level 3.
    for (const [eql, expires] of [
      [1, '2016-12-01'],
      [2, '2016-12-01'],
      [3, '2015-08-10'],
    ] as const) {
      await certify(eql, expires)
      expect(await codeOf(w.buy(sold, holder)), `level ${eql} until ${expires}`).to.equal('weak-certificate')
    }
    expect(await codeOf(open({ season: '06-02..07-31', startsAt: '2015-04-01' }))).to.equal('weak-certificate')
    await w.buy(plain, holder)
    await certify(3, '2016-12-01')
    await w.buy(sold, holder)
    expect(await findExposed()).to.deep.equal([])
  })

  it('names a cover that is exposed, and sends no link that would cap it', async () => {
    await certify(3, '2015-03-05')
    const [found, ...others] = await findExposed()
    expect(found).to.include(`${sold.coverId} insures 900 nxUSD`)
    expect(others).to.deep.equal([])
    expect(await w.preview('registry suspend-urgently model --reason wrong')).to.match(
      /if suspended .*1 cover insures 900 nxUSD/,
    )
    await w.moveTo('2015-03-06')
    expect((await w.refuse(`registry link-feed --feed ${sold.feedId} --yes`, STRANGER)).code).to.equal('would-cap')
  })

  it('gives the seats a duty, whose decision lifts a stranger’s cap although the publisher blocks the Safe', async () => {
    await handOver()
    await w.linkDirectly(sold)
    await w.run(`registry name-maintainer model --maintainer ${w.manifest().governance?.safe} --yes`, PUBLISHER)
    expect(await w.capOf(sold)).to.equal(1)
    const [duty, ...others] = await listDuties()
    expect(others).to.deep.equal([])
    expect(await w.run(`duties ${person(1).address}`)).to.include('Covers: 1. They insure 900 nxUSD.')
    const { decisionId } = (await json(`duty ${duty.id} --set reason=sound --yes`, 1)).effects
    expect(await listDuties()).to.deep.equal([])
    await pass(decisionId, 4)
    expect([await w.capOf(sold), await findExposed(), await listDuties()]).to.deep.equal([3, [], []])
  })

  it('warns the seats of what a suspension would refund', async () => {
    w.write('suspend.json', JSON.parse(await w.run(`registry suspend-urgently ${model} --reason wrong --as-calls`)))
    const { decisionId } = (await json('nvm open --seat 0 --calls suspend.json --reason wrong --yes', 1)).effects
    await w.run(`nvm vote --decision ${decisionId} --seat 0 --choice yes --reason agreed --yes`, 1)
    expect(await w.run(`nvm show --decision ${decisionId}`)).to.match(
      /without evidence by this: 1\. .* up to 900 nxUSD/,
    )
  })
})

describe('a cap of the first generation, in the next one', () => {
  let w: RecallNetwork
  const { capForOperator } = helpersOf(() => w)
  before(async () => {
    w = await openRecallNetwork({ isReleased: true })
  })
  after(() => w?.stop())

  it('binds operators only during a recall, and never against a sold cover', async () => {
    const first = w.manifest().registry
    w.edit({ generations: { 2: {} } })
    await w.apply()
    await w.apply()
    const sold = await w.offer()
    await w.certify('model', sold.feed.modelCodeHash, { expires: '2015-02-01' })
    await w.moveTo('2015-03-01')
    await w.linkDirectly(sold)
    expect([await w.capOf(sold, first), await capForOperator(sold)]).to.deep.equal([1, 4])
    await w.buy(sold, holder)

    await w.run('registry certify model --cl 1 --eql 3 --expires 2016-12-01 --reason checked --yes')
    await w.run('registry suspend-urgently model --reason wrong --yes')
    const cover = { feedId: sold.feedId, ...SUMMER }
    const nextYear = { ...cover, from: secondsAt('2016-06-01'), to: secondsAt('2016-08-01') }
    const caps = [[], [nextYear], [cover]].map(covers => capForOperator(sold, covers))
    expect(await Promise.all(caps)).to.deep.equal([1, 1, 4])
  })
})
