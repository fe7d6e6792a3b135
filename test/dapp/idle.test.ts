import { localRpc } from '@nexus/practice/local/rpc'
import { expect } from 'chai'
import type { Page } from 'playwright-core'
import { phone } from './support/screens.ts'
import { type Session, startSession } from './support/session.ts'

interface Asked {
  method: string
  params: unknown[]
}

/** Then it has not come to rest. */
const MAX_LOOKS = 10

describe('a page that is open and idle', () => {
  let session: Session
  let page: Page
  /** The requests that went out, each with everything it asked for. */
  let requests: Asked[][]

  before(async function () {
    session = await startSession(this)
  })
  beforeEach(async () => {
    requests = []
    page = await (await session.browser.newContext({ locale: 'en-KE', ...phone })).newPage()
    page.on('request', request => {
      if (request.method() === 'POST') requests.push([request.postDataJSON()].flat())
    })
  })
  afterEach(() => page?.context().close())

  const nextLook = () => page.waitForRequest(request => /eth_blockNumber/.test(`${request.postData()}`))

  /** The requests between two looks for a new block, once everything is there. */
  async function idleRequests(): Promise<string[]> {
    for (let looks = 0; ; looks++) {
      await nextLook()
      const methods = requests.flat().map(({ method }) => method)
      if (looks === MAX_LOOKS || methods.every(method => method === 'eth_blockNumber')) return methods
      requests = []
    }
  }

  for (const where of ['/', '/operators'])
    it(`asks only for the number of the newest block until there is another one: ${where}`, async () => {
      await page.goto(`${session.run.url}/#${where}`)
      await page.locator('main .list li, main .operators tbody tr').first().waitFor()
      await nextLook()
      requests = []
      expect(new Set(await idleRequests())).to.deep.equal(new Set(['eth_blockNumber']))
      await localRpc(session.run.rpcUrl).client.request({ method: 'evm_mine' } as never)
      await page.waitForRequest(request => /eth_call/.test(`${request.postData()}`)) // reads again
    })
})
