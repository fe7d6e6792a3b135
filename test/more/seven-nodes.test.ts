import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { Fault } from '@nexus/practice/sandbox/faulty-endpoint'
import { expect } from 'chai'
import { FAULTS, goThrough } from '../e2e/support/faults.ts'
import { eventually, getJson, until } from '../support/process.ts'
import { type Network, seldom, startNetwork } from './support/seven-nodes.ts'

const deep = process.env['NEXUS_DEEP'] === '1'
/** Each feed has two covers. */
const FEEDS = Number(process.env['NEXUS_FEEDS'] ?? 500)
const DAY = 86_400
const FAULT_MS = 5_000
/** Long, for thousands of packs on a busy machine. */
const WORK_MS = 7_200_000

/** Asks seldom, since each answer has all events. */
const untilAll = (what: string, list: () => Promise<readonly unknown[]>, count: number) =>
  until(async () => (await list()).length >= count || undefined, { what, withinMs: WORK_MS, everyMs: 10_000 })

if (deep)
  describe(`seven nodes with ${FEEDS} feeds and ${2 * FEEDS} covers`, () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-nodes-'))
    let network: Network
    const [RESTORED, OFFLINE] = [2, 6]
    const others = () => network.nodes.filter((_, index) => index !== OFFLINE)

    before(async () => {
      network = await startNetwork(folder, FEEDS)
    })
    after(async function () {
      await network?.stop()
      if (this.test?.parent?.tests.some(test => test.isFailed())) console.log(`      the logs are in ${folder}`)
      else rmSync(folder, { recursive: true, force: true })
    })

    /** Waits until each page says it, and prints how long that took. */
    async function named(what: string, text: RegExp, nodes = others()): Promise<void> {
      const began = performance.now()
      for (const node of nodes)
        await seldom(`${node.name} to name ${what}`, async () => text.test(await node.page()) || undefined)
      console.log(`      named ${what} after ${((performance.now() - began) / 1_000).toFixed(1)} s`)
    }

    function setFault(fault: Fault): void {
      for (const endpoint of network.endpoints) endpoint.fault = fault
    }

    async function withFaults(work: () => Promise<unknown>): Promise<void> {
      const all = network.endpoints.map((endpoint, at) =>
        goThrough(endpoint, [...FAULTS.slice(at), ...FAULTS.slice(0, at)], FAULT_MS),
      )
      try {
        await work()
        await Promise.all(all.map(faults => faults.reached(FAULTS.length)))
      } finally {
        for (const faults of all) faults.end()
      }
    }

    const allReady = (nodes = others()) => Promise.all(nodes.map(node => node.ready()))

    it('name an operator that has gone offline', async () => {
      await allReady(network.nodes)
      for (const node of others())
        await seldom(`${node.name} to name nothing`, async () => !(await node.page()).includes('<li>') || undefined)
      await network.nodes[RESTORED]?.backUp()
      await network.nodes[OFFLINE]?.stop()
      await named('the operator that is offline', /operator 0x\w+ does not answer/)
    })

    it('name an endpoint that is down, and go on when it is back', async () => {
      setFault({ kind: 'down' })
      await named('the endpoint that is down', /the chain cannot be read/)
      setFault({ kind: 'none' })
      await allReady()
    })

    it('name a chain that has halted, and go on when it does', async () => {
      network.halt()
      await named('the halted chain', /the chain has made no block for \d+ s/)
      network.goOn()
      await allReady()
    })

    it('anchor each feed once, through endpoints with every fault', async () => {
      await network.clock.moveTo(network.windowEndsAt + DAY)
      await withFaults(() => untilAll('feeds to be anchored', network.anchors, FEEDS))
      const anchored = (await network.anchors()).map(({ feedId }) => feedId)
      expect(anchored).to.have.members(network.feedIds)
      expect(await network.closings(), 'covers that were settled before their evidence was final').to.deep.equal([])
    })

    it('name a database that was restored from an older backup', async () => {
      const node = network.nodes[RESTORED]
      network.halt() // the alarm lasts until a block is final, which takes seconds here
      await node?.restore()
      await named('the restored database', /the database is older than what this operator/, node ? [node] : [])
      network.goOn()
    })

    it('name the oldest unpaid cover after three weeks offline, while no keeper runs', async () => {
      await Promise.all(network.nodes.map(node => node.stop()))
      await network.clock.moveBy(21 * DAY)
      const relayers = network.nodes.filter(node => !node.hasKeeper)
      for (const node of relayers) node.start()
      const finalAt = Math.min(...(await network.anchors()).map(anchor => anchor.finalAt))
      const hours = Math.floor(((await network.clock.nowSeconds()) - finalAt) / 3_600)
      const text = new RegExp(`<li>cover \\w+ of 0x\\w+ is due and unpaid for (${hours}|${hours + 1}) h`)
      await named('the unpaid covers', text, relayers)
    })

    it('pay everything once, through endpoints with every fault', async () => {
      const paying = network.covers.filter(({ dueAssets }) => dueAssets > 0n)
      await withFaults(async () => {
        for (const node of network.nodes) if (node.hasKeeper) node.start()
        await untilAll('covers to be settled', network.closings, 2 * FEEDS)
        await untilAll('the holder to be paid', network.payments, paying.length)
      })
      expect(await network.closings()).to.have.members(network.covers.map(({ coverId }) => coverId))
      expect(await network.payments()).to.have.deep.members(paying)
      expect(await network.anchors()).to.have.length(FEEDS)
    })

    it('give the operator that was offline every pack', async () => {
      const url = network.nodes[OFFLINE]?.relayerUrl
      for (const { aepId } of await network.anchors())
        await eventually(
          `pack ${aepId} to arrive`,
          async () =>
            (await getJson<{ outcome: string }>(`${url}/packs/${aepId}/outcome`))?.outcome === 'archived' || undefined,
          WORK_MS,
        )
      await allReady(network.nodes)
    })

    it('say that no cover is unpaid any more', async () => {
      await named('that all is paid', /^(?!.*is due and unpaid for).*no cover is due and unpaid/s, network.nodes)
    })
  })
