import { createServer, type Server } from 'node:http'
import { text } from 'node:stream/consumers'
import { expect } from 'chai'
import type { Page } from 'playwright-core'
import { type Session, startDemoSession } from './support/session.ts'

/** As hosted endpoints say it. */
const REFUSAL = { code: -32600, message: 'eth_getLogs is limited to a 25 block range' }
const MAX_BLOCKS = 25
/** Where the server always fails. */
const BROKEN = '/broken'

describe('an endpoint', () => {
  let session: Session
  let endpoint: Server
  let url: string
  let page: Page
  const ranges: number[] = []

  before(async function () {
    session = await startDemoSession(this)
    endpoint = createServer(async (request, response) => {
      const headers = { 'access-control-allow-origin': '*', 'access-control-allow-headers': '*' }
      const body = await text(request)
      if (!body) return response.writeHead(204, headers).end()
      if (request.url === BROKEN) return response.writeHead(503, headers).end()
      const asked = JSON.parse(body)
      const blocksOf = ({ method, params }: { method: string; params: { fromBlock: string; toBlock: string }[] }) =>
        method === 'eth_getLogs' ? Number(params[0]?.toBlock) - Number(params[0]?.fromBlock) + 1 : 0
      const blocks = [asked].flat().map(blocksOf)
      if (blocks.some(count => count > MAX_BLOCKS)) {
        const refused = [asked].flat().map(({ id }) => ({ jsonrpc: '2.0', id, error: REFUSAL }))
        return response.writeHead(200, headers).end(JSON.stringify(Array.isArray(asked) ? refused : refused[0]))
      }
      ranges.push(...blocks.filter(count => count > 0))
      const answer = await fetch(session.run.rpcUrl, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body,
      })
      return response.writeHead(200, headers).end(await answer.text())
    })
    await new Promise<void>(resolve => endpoint.listen(0, '127.0.0.1', resolve))
    url = `http://127.0.0.1:${(endpoint.address() as { port: number }).port}`
  })
  afterEach(() => page?.context().close())
  after(() => void endpoint?.close())

  /** Opens a payout on a site that names these endpoints. */
  async function open(rpcUrls: string[]): Promise<void> {
    const { run, browser } = session
    page = await (await browser.newContext({ locale: 'en-KE' })).newPage()
    const config = { rpcUrls, manifest: run.manifest }
    await page.route('**/nexus.json', route => route.fulfill({ json: config }))
    await page.goto(`${run.url}/#/payout/${run.outcome.policies[0]?.settleTx}`)
    await page.getByText('142,000 nxUSD').first().waitFor()
  }

  it('that gives events of few blocks at a time is asked in pieces', async () => {
    await open([url])
    expect(ranges.length).to.be.above(10)
  })

  it('is asked for fewer blocks at the next visit: the browser keeps the events of final ones', async () => {
    const askedBlocks = async () => {
      await page.locator('.checks ol:not(:has(.checking))').waitFor()
      return ranges.splice(0).reduce((sum, blocks) => sum + blocks, 0)
    }
    ranges.length = 0
    await open([url])
    const first = await askedBlocks()
    await page.reload()
    expect(await askedBlocks()).to.be.below(first * 0.8)
  })

  it('that fails is replaced by the next one', () => open([`${url}${BROKEN}`, session.run.rpcUrl]))
})
