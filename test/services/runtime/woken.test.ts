import { once } from 'node:events'
import fs, { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import { syncBuiltinESMExports } from 'node:module'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { setTimeout as pause } from 'node:timers/promises'
import { type Alarm, clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { recordBackup } from '@nexus/runtime/backup/schedule'
import { connectChain, headOf } from '@nexus/runtime/chain/chain'
import { sendTestAlert } from '@nexus/runtime/doctor/alerts'
import type { Check } from '@nexus/runtime/doctor/check'
import { gasCheck } from '@nexus/runtime/doctor/gas'
import { signerCheck } from '@nexus/runtime/doctor/signer'
import { nodeSchema } from '@nexus/runtime/node/config'
import { startNode } from '@nexus/runtime/node/run'
import { chainSchema } from '@nexus/runtime/service/config'
import { expect } from 'chai'
import { toHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { listOwnChecks } from '../../../services/runtime/src/node/checks.ts'
import { openSigner } from '../../../services/runtime/src/signer/open.ts'
import { mailServer } from '../../support/mail-server.ts'
import { WITHIN_MS } from '../../support/process.ts'
import { manualClock } from './support.ts'

const DAY = 86_400
const { address, publicKey } = privateKeyToAccount(toHex(7, { size: 32 }))

interface Post {
  text: string
  alerts: { kind: string; state: string }[]
}

describe('a node wakes its people', () => {
  const servers: Server[] = []
  const healthy = () => ({ hasQuota: true, lagSeconds: 0, isSyncing: false, requests: 0 })
  let [first, second] = [healthy(), healthy()]
  let time = manualClock()
  let [folder, hook] = ['', '']
  let [skippedSeconds, balance, heartbeats, isRoomOpen] = [0, 0n, 0, true]
  let posts: Post[] = []
  const mails: string[] = []
  const smtp = mailServer(mails, () => isRoomOpen)
  let furtherChains = 0
  /** What two services say at `/ready`. */
  let reported: Record<string, Alarm[]> = {}
  let chain: ReturnType<typeof chainSchema.parse>
  let config: ReturnType<typeof nodeSchema.parse>
  let node: Awaited<ReturnType<typeof startNode>> | undefined

  async function serve(answer: (body: string) => [status: number, json: unknown]): Promise<string> {
    const server = createServer(async (request, response) => {
      const [status, json] = answer(await text(request))
      response.sendDate = false
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(json))
    })
    servers.push(server)
    await once(server.listen(0, '127.0.0.1'), 'listening')
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  }

  const serveChain = (state: () => typeof first) =>
    serve(body => {
      const { id, method } = JSON.parse(body)
      const { hasQuota, lagSeconds, isSyncing } = state()
      state().requests++
      if (!hasQuota) return [402, { id, error: { code: 402, message: 'Payment Required' } }]
      const seconds = Math.floor(time.clock.nowMs() / 1_000) - lagSeconds
      const number = toHex(Math.floor(seconds / 5))
      const results: Record<string, unknown> = {
        eth_chainId: toHex(100),
        eth_blockNumber: number,
        eth_getBlockByNumber: { number, hash: toHex(1, { size: 32 }), timestamp: toHex(seconds + skippedSeconds) },
        eth_syncing: isSyncing && { currentBlock: number },
        eth_gasPrice: toHex(2_000_000_000),
        eth_getBalance: toHex(lagSeconds > 0 ? 0n : balance),
      }
      return [200, { id, result: results[method] }]
    })

  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-woken-'))
    writeFileSync(path.join(folder, 'idle.mjs'), 'setInterval(() => {}, 1000)')
    const rpcUrls = [await serveChain(() => first), await serveChain(() => second)]
    chain = chainSchema.parse({ chainId: 100, rpcUrls, timeoutMs: WITHIN_MS })
    for (const name of ['a', 'b']) {
      const { port } = new URL(await serve(() => [200, { ready: true, alarms: reported[name] }]))
      writeFileSync(path.join(folder, `${name}.json`), JSON.stringify({ chain, listen: { port: Number(port) } }))
    }
    hook = await serve(body => {
      const post = JSON.parse(body)
      if (!isRoomOpen || !post.text) return [400, 'no_text']
      posts.push(post)
      return [200, 'ok']
    })
    await once(smtp.listen(0, '127.0.0.1'), 'listening')
    config = nodeSchema.parse({
      roles: {},
      listen: { port: 0 },
      logLevel: 'silent',
      hungMs: DAY * 1_000,
      alerts: { webhook: { url: hook }, pauseSeconds: 0 },
      heartbeat: { url: await serve(() => [200, ++heartbeats]) },
    })
  })
  beforeEach(() => {
    ;[first, second, time, posts, reported] = [healthy(), healthy(), manualClock(Date.now()), [], {}]
    ;[skippedSeconds, balance, heartbeats, isRoomOpen] = [0, 0n, 0, true]
    ;[mails.length, furtherChains] = [0, 0]
    rmSync(path.join(folder, 'node.db'), { force: true })
  })
  async function stop() {
    await node?.stop()
    node = undefined
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
  }
  afterEach(stop)
  after(() => {
    smtp.close()
    for (const server of servers) server.close().closeAllConnections()
    rmSync(folder, { recursive: true })
  })

  /** Pings, services, alerts, endpoints, disk and heartbeat each have a loop. */
  async function settle() {
    while (time.sleeping() < 6 + furtherChains + listOwnChecks(folder, config).length) await pause(1)
  }
  async function start(names = ['a'], changes: object = {}) {
    const specs = names.map(name => ({
      name,
      cwd: folder,
      args: [path.join(folder, 'idle.mjs')],
      configFile: path.join(folder, `${name}.json`),
    }))
    node = await startNode(folder, nodeSchema.parse({ ...config, ...changes }), specs, () => specs, time.clock)
    await settle()
  }
  async function pass(steps: number, minutes = 5) {
    for (let step = 0; step < steps; step++) {
      time.pass(minutes * 60_000)
      await settle()
    }
  }
  const told = () => posts.map(({ alerts }) => alerts.map(({ kind, state }) => `${kind} ${state}`).join())
  const alarmsOf = async (check: Check): Promise<Alarm[]> =>
    (await check.run()).flatMap(({ cause, found }) => (cause ? { ...cause, message: found } : []))
  const alarm = (code: string, subject: string, message = code): Alarm => ({ code, subject, message })

  const faults: [what: string, code: string, words: RegExp, begin: () => unknown][] = [
    [
      'a spare endpoint without quota',
      'endpoint-failing',
      /no quota.*402.*\n.*Raise the plan/,
      () => (second.hasQuota = false),
    ],
    ['an endpoint that lags', 'endpoint-failing', /5 days behind.*\n.*caught up/, () => (first.lagSeconds = 5 * DAY)],
    [
      'endpoints that all sync',
      'chain-unreachable',
      /behind the clock/,
      () => {
        for (const one of [first, second]) Object.assign(one, { lagSeconds: 5 * DAY, isSyncing: true })
      },
    ],
    [
      'an outage, which services notice first',
      'chain-unreachable',
      /no endpoint of chain 100.*\n.*Raise the plan/,
      () => {
        for (const one of [first, second]) one.hasQuota = false
        reported = {
          a: [alarm('not-ready', 'service'), alarm('events-not-checked', 'anchors')],
          b: [alarm('not-ready', 'service')],
        }
      },
    ],
    [
      'a dead device that two services use',
      'signer-failing',
      /a, b: the signer.*\n.*reconnect the device/,
      async () => {
        const { account } = await openSigner({ publicKey, command: ['false'], timeoutMs: 600_000 })
        const found = await alarmsOf(signerCheck(account))
        reported = { a: [alarm('calls-not-sent', address), ...found], b: found }
      },
    ],
    [
      'an empty account, for which work then waits',
      'gas-low',
      /0 xDAI.*\n.*Send the chain's currency/,
      async () => {
        const found = await alarmsOf(gasCheck(connectChain(chain), address))
        reported = { a: found }
        await pass(2)
        reported = { a: [...found, alarm('no-ether', address), alarm('calls-not-sent', address)] }
      },
    ],
    [
      'a web host with two stores',
      'publishing-late',
      /&lt;!channel&gt;.*\n.*the web host/,
      async () => {
        reported['b'] = [alarm('publishing-late', 'https://a.example/b', '<!channel>')]
        await pass(2)
        reported['a'] = [alarm('publishing-late', 'https://a.example/a')]
      },
    ],
    [
      'a source, and its late windows',
      'source-failing',
      /login and quota/,
      () => {
        const found = [
          alarm('window-late', 'Kitui', 'https://rain.example/x answered 401'),
          alarm('source-failing', 'rain.example'),
        ]
        reported = { a: found, b: found }
      },
    ],
  ]
  for (const [what, code, words, begin] of faults)
    it(`once for ${what}, with the remedy, and once at its end`, async () => {
      await start(['a', 'b'])
      await begin()
      await pass(13)
      expect(told()).to.deep.equal([`${code} began`])
      expect(posts[0]?.text).to.match(words)
      ;[first, second, reported] = [healthy(), healthy(), {}]
      await pass(9)
      expect(told()).to.deep.equal([`${code} began`, `${code} ended`])
    })

  const byMail = () => ({
    host: '127.0.0.1',
    port: (smtp.address() as AddressInfo).port,
    from: 'node@example.org',
    to: ['night@example.org'],
  })

  it('once for a full disk and what follows from it, by hook and by e-mail, and once at its end', async () => {
    await start(['a'], { alerts: { ...config.alerts, mail: byMail() } })
    const { statfsSync } = fs
    Object.assign(fs, { statfsSync: (place: string) => ({ ...statfsSync(place), bavail: 0 }) })
    syncBuiltinESMExports()
    try {
      reported = { a: [{ ...alarm('not-ready', 'service'), causedBy: ['disk-low'] }] }
      await pass(13)
    } finally {
      Object.assign(fs, { statfsSync })
      syncBuiltinESMExports()
    }
    reported = {}
    await pass(9)
    expect(told()).to.deep.equal(['disk-low began', 'disk-low ended'])
    expect(mails.map(mail => /Subject: (.*)/.exec(mail)?.[1])).to.deep.equal([
      'Nexus node: 1 new',
      'Nexus node: 1 over',
    ])
    expect(mails[0]).to.match(/0.0 GiB are free.*\s+What to do: \w/)
  })

  it('once for an old backup, with the remedy, and once when a new one is made', async () => {
    const backup = { s3: { url: `${hook}/bucket`, region: 'eu-west-1', credentialsFile: 's3.json' }, keyFile: 'key' }
    recordBackup(folder, Date.now() - DAY * 1_000)
    await start(['a'], { backup })
    await pass(30)
    expect(posts[0]?.text).to.match(/the last backup is 24 h old.*\n.*nexus node backup/)
    recordBackup(folder, Date.now())
    await pass(9)
    expect(told()).to.deep.equal(['backup-old began', 'backup-old ended'])
  })

  it('for faults on its own chain, while a second chain is down', async () => {
    const rpcUrls = [await serve(() => [503, {}]), await serve(() => [503, {}])]
    const { port } = new URL(await serve(() => [200, { ready: true, alarms: reported['both'] }]))
    const alsoOn = [{ chain: { ...chain, chainId: 10, rpcUrls } }]
    writeFileSync(path.join(folder, 'both.json'), JSON.stringify({ chain, alsoOn, listen: { port: Number(port) } }))
    furtherChains = 1
    reported = { both: [alarm('not-ready', 'service')] }
    await start(['a', 'both'])
    await pass(7)
    reported['a'] = [alarm('calls-not-sent', address)]
    second.hasQuota = false
    await pass(7)
    expect(told()).to.deep.equal(['chain-unreachable began', 'calls-not-sent began', 'endpoint-failing began'])
  })

  it('with a test alert by e-mail', async () => {
    const send = async () => (await sendTestAlert({ mail: byMail() }, 'Node')).map(({ found }) => found).join()
    expect(await send()).to.include('took a test alert by mail')
    expect(mails.join()).to.include('Subject: Node: test alert').and.include('To: night@example.org')
    isRoomOpen = false
    expect(await send()).to.match(/did not take.*550/)
  })

  it('for an effect that outlasts its cause, and for another account at once', async () => {
    const waiting = [alarm('calls-not-sent', address), alarm('no-ether', `0x${'11'.repeat(20)}`)]
    reported = { a: [alarm('gas-low', address.toLowerCase()), ...waiting] }
    await start()
    await pass(2)
    reported = { a: waiting }
    await pass(9)
    expect(told()).to.deep.equal(['no-ether began,gas-low began', 'gas-low ended', 'calls-not-sent began'])
  })

  it('for late work only when the services have had ten minutes to catch up', async () => {
    reported = { a: [alarm('covers-not-paid', 'covers')] }
    await start()
    await pass(9, 1)
    expect(told()).to.deep.equal([])
    await pass(3, 1)
    expect(told()).to.deep.equal(['covers-not-paid began'])
  })

  it('not again after it was off for a day', async () => {
    first.hasQuota = false
    await start()
    await pass(7)
    await stop()
    time.pass(DAY * 1_000)
    await start()
    await pass(40, 1)
    expect(told()).to.deep.equal(['endpoint-failing began'])
  })

  it('not for a short fault or a calendar that skips, and asks each endpoint every two minutes', async () => {
    await start(['a', 'b'])
    first.requests = 0
    await pass(20, 1)
    expect(first.requests).to.equal(10)
    first.hasQuota = false
    await pass(6, 0.5)
    first.hasQuota = true
    for (skippedSeconds of [-400 * DAY, 400 * DAY]) await pass(7)
    expect(told()).to.deep.equal([])
  })

  it('through the outside monitor, when alerts cannot leave', async () => {
    await start()
    await pass(3, 1)
    expect(heartbeats).to.equal(4)
    isRoomOpen = false
    reported = { a: [alarm('pack-lost', '0x01')] }
    await pass(3)
    heartbeats = 0
    await pass(3)
    expect(heartbeats).to.equal(0)
    isRoomOpen = true
    await pass(3)
    expect([heartbeats > 0, told()]).to.deep.equal([true, ['pack-lost began']])
  })

  it('with a test alert, whose refusal the doctor shows', async () => {
    const send = async () => (await sendTestAlert({ webhook: { url: hook } }, 'Node')).map(({ state }) => state)
    expect([await send(), told()]).to.deep.equal([['good'], ['']])
    isRoomOpen = false
    expect(await send()).to.deep.equal(['bad'])
  })

  it('below the gas for ten transactions, at one request a reading', async () => {
    const check = gasCheck(connectChain(chain), address)
    balance = 10n * 200_000n * 2_000_000_000n
    await check.run()
    first.requests = 0
    expect([await alarmsOf(check), first.requests]).to.deep.equal([[], 1])
    balance--
    expect((await alarmsOf(check))[0]?.message).to.include('about 9 transactions')
  })

  it('while its services leave an endpoint that lags or has no quota, and ask no second one otherwise', async () => {
    await headOf(connectChain(chain))
    expect(second.requests).to.equal(0)
    for (const [change, words] of [
      [{ lagSeconds: 5 * DAY }, 'lags at block'],
      [{ hasQuota: false }, 'Payment Required'],
    ] as const) {
      first = { ...healthy(), ...change }
      const service = connectChain(chain)
      expect((await headOf(service)).timestamp).to.equal(Math.floor(time.clock.nowMs() / 1_000))
      expect(service.endpoints?.status()[0]?.problem).to.include(words)
    }
  })

  it('while a service that starts reads nothing from an endpoint that lags', async () => {
    ;[first.lagSeconds, balance] = [5 * DAY, 7n]
    expect(await connectChain(chain).client.getBalance({ address })).to.equal(7n)
    expect(Number(await connectChain(chain).client.getBlockNumber())).to.equal(Math.floor(time.clock.nowMs() / 5_000))
  })

  it('while no loop gets an old head because another is comparing the endpoints', async () => {
    const service = connectChain(chain)
    await headOf(service)
    first.lagSeconds = 5 * DAY
    const blocks = await Promise.all([1, 2, 3].map(() => service.client.getBlock()))
    for (const { timestamp } of blocks) expect(Number(timestamp)).to.equal(Math.floor(time.clock.nowMs() / 1_000))
  })
})
