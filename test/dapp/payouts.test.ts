import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { encodeProof } from '@nexus/kit/proof-file'
import { localRpc } from '@nexus/practice/local/rpc'
import { expect } from 'chai'
import type { Page } from 'playwright-core'
import { type Hex, toHex } from 'viem'
import { proofOf } from '../services/payout/reconstruct/by-proof.ts'
import { barriers, isTooWide } from './support/barriers.ts'
import { changeAnswers } from './support/endpoint.ts'
import { phone } from './support/screens.ts'
import { type Session, startDemoSession, startSession } from './support/session.ts'

describe('the page of a payout', () => {
  let session: Session
  let page: Page

  beforeEach(async () => {
    page = await session.browser.newPage({ locale: 'en-KE', timezoneId: 'UTC', ...phone })
  })
  afterEach(() => page?.close())

  const open = (route: string) => page.goto(`${session.run.url}/#/${route}`)
  const says = (text: string) => page.getByText(text).first().waitFor()
  const textOf = async (selector: string) => `${await page.locator(selector).textContent()}`.replace(/\s+/g, ' ')
  const rainTx = () => session.run.outcome.policies[0]?.settleTx as Hex

  async function verdicts(list = '.proof ol') {
    await page.locator(`${list}:not(:has(.checking))`).waitFor()
    return Promise.all((await page.locator(`${list} > li`).all()).map(item => item.getAttribute('class')))
  }
  const choose = (bytes: Uint8Array) =>
    page
      .getByLabel('Check with a proof file')
      .setInputFiles({ name: 'proof.json', mimeType: 'application/json', buffer: Buffer.from(bytes) })

  describe('of a pool', () => {
    before(async function () {
      session = await startDemoSession(this)
    })

    const changeReceipt = (from: string, to: string) =>
      changeAnswers(page, session.run.rpcUrl, ({ method }, result) =>
        method === 'eth_getTransactionReceipt' ? JSON.parse(JSON.stringify(result).replaceAll(from, to)) : result,
      )

    it('tells what became due to all holders from what one of them was sent', async () => {
      await open('')
      // One holder has 250,000 of this cover, and a list of households has 21,000.
      await page.getByRole('link', { name: /^271,000 nxUSD/ }).click()
      expect(await textOf('.payout h1')).to.equal('271,000 nxUSD became due to the insured on 10 February 2018')
      expect(await verdicts()).to.deep.equal(Array(7).fill('holds'))
      const { policyId, payoutTx } = session.run.outcome.households
      expect(await page.getByRole('link', { name: 'See your part' }).getAttribute('href')).to.equal(
        `#/cover/${policyId}`,
      )

      await open(`payout/${payoutTx}`)
      await says('The money is for a list of households.')
      expect(await textOf('.payout h1')).to.match(/^21,000 nxUSD sent on /)
      expect(await textOf('.stats .tone-warm dd')).to.equal('271,000 nxUSD of all holders')
      await says('Every step matches')
    })

    it("is reached from its holder's list of covers", async () => {
      await open(`account/${session.run.outcome.policies[0]?.holder}`)
      await page.locator('.stats dd', { hasText: '142,000' }).getByRole('link').click()
      expect(await textOf('.payout h1')).to.match(/^142,000 nxUSD sent for account \S+ on 4 January 2013$/)
      const part = await textOf('.own-part')
      const [own = 0, all = 0, total = 0, result] = [...part.matchAll(/([\d,.]+) nxUSD/g)].map(([, digits = '']) =>
        Number(digits.replaceAll(',', '')),
      )
      expect([(total * own) / all, result]).to.deep.equal([142_000, 142_000])
      expect(part).not.to.include('differs')
      const rule = await textOf('.measured > h2 + p')
      expect(rule).to.match(/^The cover pays below 60 mm\. At [\d.]+ mm or less, it pays 100%\./)
      const [from = 0, to = 0] = (/From ([\d.]+) mm to ([\d.]+) mm, .* 100% to 0%/.exec(rule) ?? [])
        .slice(1)
        .map(Number)
      expect((own * (to - 17.4)) / (to - from)).to.be.closeTo(142_000, 0.01)
    })

    it('marks a payment that is one unit too high', async () => {
      const word = (assets: bigint) => toHex(assets, { size: 32 })
      await changeAnswers(page, session.run.rpcUrl, (_, result) =>
        JSON.parse(JSON.stringify(result ?? null).replaceAll(word(142_000_000_000n), word(142_000_000_001n))),
      )
      await open(`payout/${rainTx()}`)
      expect(await verdicts()).to.deep.equal([...Array(6).fill('holds'), 'differs'])
      expect(await textOf('.checks .badge')).to.equal('A step does not match')
    })

    it("shows no amount for the same events of a stranger's contract", async () => {
      await changeReceipt(coverPoolsOf(session.run.manifest).address.toLowerCase(), `0x${'12'.repeat(20)}`)
      await open(`payout/${rainTx()}`)
      expect(await textOf('.problem')).to.contain('not made by the contracts that this page is for')
    })

    it('is checked by a proof file, but not by one that hides a pack or is for another chain', async () => {
      const { rpcUrl, relayerUrl, outcome } = session.run
      const proof = await proofOf(rainTx(), { url: rpcUrl, store: relayerUrl })
      const anchored = await localRpc(rpcUrl).client.getTransactionReceipt({ hash: outcome.aeps[0]?.anchorTx as Hex })
      await open(`payout/${rainTx()}`)
      await page.getByText('Compute it yourself').click()
      await choose(
        encodeProof({ ...proof, blocks: proof.blocks.filter(block => block !== Number(anchored.blockNumber)) }),
      )
      await says('do not show all packs of the window')
      expect(await textOf('.checks .badge')).to.equal('Not fully checked')
      expect([await isTooWide(page), await barriers(page)]).to.deep.equal([false, []])
      await page.getByRole('button', { name: 'Check without a proof file' }).click()
      await says('Every step matches')
      await choose(encodeProof({ ...proof, chainId: 1 }))
      await says('the proof file is for')
    })

    it('scans no purchases if a store has published its proof file', async () => {
      const { rpcUrl, relayerUrl } = session.run
      const proof = await proofOf(rainTx(), { url: rpcUrl, store: relayerUrl })
      const body = Buffer.from(encodeProof({ ...proof, packs: new Map() }))
      await page.route('**/proofs/*', route => route.fulfill({ body }))
      const otherHolder = `${session.run.outcome.policies[1]?.holder}`.slice(2).toLowerCase()
      let logs = ''
      await changeAnswers(page, rpcUrl, ({ method }, result) => {
        if (method === 'eth_getLogs') logs += JSON.stringify(result)
        return result
      })
      await open(`payout/${rainTx()}`)
      expect(await verdicts()).to.deep.equal(Array(7).fill('holds'))
      expect(logs.includes(otherHolder)).to.equal(false)
    })
  })

  describe('of a released policy book', () => {
    before(async function () {
      session = await startSession(this)
    })

    it('is reached from its cover, and is checked step by step and by a proof file', async () => {
      const { rpcUrl, relayerUrl, outcome } = session.run
      await open(`cover/${outcome.policies[0]?.policyId}`)
      expect(await textOf('.payout h1')).to.equal('142,000 nxUSD was sent. This cover is closed.')
      await page.getByRole('link', { name: 'See how the payout came about' }).click()
      expect(await verdicts('.checks > ol')).to.deep.equal(Array(6).fill('holds'))
      expect(await textOf('.payout h1')).to.equal('142,000 nxUSD sent on 4 January 2013')
      expect([await isTooWide(page), await barriers(page)]).to.deep.equal([false, []])

      await page.route('**/packs/*', route => route.fulfill({ status: 404 })) // the proof file has the pack
      await page.getByText('Compute it yourself').click()
      await choose(encodeProof(await proofOf(rainTx(), { url: rpcUrl, store: relayerUrl })))
      // The recorded feed names code that was never released, so the pages do not bundle it.
      expect(await verdicts()).to.deep.equal(['holds', 'holds', 'holds', 'not-checked', 'holds', 'holds', 'holds'])
    })
  })
})
