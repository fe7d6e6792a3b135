import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { portOffsets } from '@nexus/deploy/apply/addresses'
import { type FaultyEndpoint, passOnTo, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import type { Alarm } from '@nexus/runtime/alarms/alarms'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { FREE_PLANS, shareOfPlan } from '../support/free-plans.ts'
import { type NetworkFolder, openNetworkFolder, person } from '../support/growing-network.ts'
import { type Inbox, startInbox } from '../support/inbox.ts'
import { reserveNodePorts } from '../support/node-ports.ts'
import { type PlainNode, startPlainNode } from '../support/plain-node.ts'
import { eventually } from '../support/process.ts'
import { readShortClock } from './support/short-minutes.ts'

const BASE = { chainId: 8_453, blockMs: 2_000 }
/** Public chains have Safe's factory already. */
const FACTORY = [
  '0x914d7Fec6aaC8cd542e72Bca78B30650d45643d7',
  `0x7f${'ff'.repeat(31)}e03601600081602082378035828234f58015156039578182fd5b8082525050506014600cf3`,
]
/** The payment members and the checks of gas poll once in this time. */
const MINUTES = 10
const ALARM = 'quorum-unreachable'

describe("one organisation's node with payments, whose published ports lead nowhere", function () {
  this.timeout(1_800_000)
  let chain: PlainNode
  let endpoint: FaultyEndpoint
  let folder: NetworkFolder
  let inbox: Inbox
  let port: number
  let fromMs: number
  const stops: (() => unknown)[] = []

  async function readStatus() {
    const response = await fetch(`http://127.0.0.1:${port}/ready`)
    return (await response.json()) as { ready: boolean; alarms?: Alarm[]; services: { problems: string[] }[] }
  }
  const listQuorumAlarms = async () => ((await readStatus()).alarms ?? []).filter(({ code }) => code === ALARM)
  /** It ends just before a whole minute, when the node is quiet. */
  async function passMinutes(minutes: number): Promise<void> {
    const readMinute = () => Math.floor((readShortClock(fromMs) + 10_000) / 60_000)
    const first = readMinute()
    for (let n = 1; n <= minutes; n++) await eventually('a minute', async () => readMinute() >= first + n || undefined)
  }

  async function deploy(): Promise<void> {
    const site = `http://127.0.0.1:${port + portOffsets.site}`
    const options = `--site ${site} --public-rpc ${chain.url} --port ${port} --admin ${person(0).address}`
    await folder.run(`deploy init --organisation Club --token test ${options}`)
    const [provider, ...closed] = await freePorts(5)
    const connection = {
      url: `http://127.0.0.1:${provider}`,
      tokenFile: 'provider.token',
      pawapay: { companyName: 'Demo' },
    }
    writeFileSync(folder.at('provider.token'), 'made-up', { mode: 0o600 })
    writeFileSync(folder.at('provider.json'), JSON.stringify(connection), { mode: 0o600 })
    const operators = closed.map((one, n) => ({ name: `operator-${n + 1}`, url: `https://127.0.0.1:${one}` }))
    const settings = operators.map(({ name }, n) => [name, { listen: { port: port + portOffsets.relayers + n } }])
    const funding = { bonds: '1000 nxUSD', gas: '0.1' }
    const payments = { connection: 'provider.json', purpose: 'Weather cover', rate: '129', funding }
    folder.edit({
      operators,
      settings: Object.fromEntries(settings),
      alerts: inbox.alerts,
      declines: ['backup'],
      payments,
    })
    await folder.apply()
  }

  function startMining(): void {
    let minedAtMs = readShortClock(fromMs)
    const miner = setInterval(() => {
      const blocks = Math.floor((readShortClock(fromMs) - minedAtMs) / BASE.blockMs)
      minedAtMs += blocks * BASE.blockMs
      if (blocks > 0) void chain.request('anvil_mine', blocks, BASE.blockMs / 1_000).catch(() => {})
    }, 200)
    stops.unshift(() => clearInterval(miner))
  }

  const editNode = (changes: object) =>
    writeFileSync(folder.at('node/node.json'), JSON.stringify({ ...folder.read('node/node.json'), ...changes }))

  before(async () => {
    chain = await startPlainNode({
      rich: [person(0).address],
      blockTime: 3_600,
      chainId: BASE.chainId,
      stateBlocks: 256,
    })
    stops.unshift(chain.stop)
    await chain.request('evm_setAutomine', true)
    await chain.request('anvil_setCode', ...FACTORY)
    endpoint = await startFaultyEndpoint(passOnTo(chain.url))
    folder = await openNetworkFolder(chain)
    inbox = await startInbox()
    stops.unshift(endpoint.close, folder.remove, inbox.stop)
    port = await reserveNodePorts()
    await deploy()
    // On the short clock, a start would look like a hang.
    editNode({ endpoints: { [BASE.chainId]: [endpoint.url] }, hungMs: 3_600_000 })
    fromMs = Math.floor(Date.now() / 60_000) * 60_000
    startMining()
    const preloads = ['../support/derived-keys.mjs', './support/short-minutes.ts']
    const NODE_OPTIONS = preloads.map(file => `--import=${import.meta.resolve(file)}`).join(' ')
    const env = { ...process.env, ...folder.env, NODE_OPTIONS, SHORT_MINUTES_FROM: `${fromMs}` }
    const node = spawn(path.resolve('nexus'), ['node', 'run'], { cwd: folder.at('.'), env, stdio: 'ignore' })
    stops.unshift(() => node.kill() && once(node, 'exit'))
    await eventually('the node', async () => (await readStatus().catch(() => undefined))?.ready || undefined)
  })
  after(async () => {
    for (const stop of stops) await stop()
  })

  it('makes fewer than 40,000 requests a day, and its operators reach each other', async () => {
    await passMinutes(2)
    endpoint.asked.clear()
    await passMinutes(MINUTES)
    const day = new Map([...endpoint.asked].map(([method, count]) => [method, (count * 1_440) / MINUTES]))
    const total = day.values().reduce((sum, count) => sum + count, 0)
    console.log(`${total} requests a day`, day)
    for (const [name, plan] of Object.entries(FREE_PLANS))
      console.log(`${Math.round(100 * shareOfPlan(plan, day))} % of the free plan of ${name}`)
    expect(total).to.be.within(10_000, 40_000)
    expect((await readStatus()).services.flatMap(({ problems }) => problems)).to.deep.equal([])
    expect(inbox.take().map(({ kind }) => kind)).not.to.include(ALARM)
  })

  it('sends one message when two of four operators are gone, and clears the alarm when one returns', async () => {
    const { roles } = folder.read('node/node.json')
    editNode({ roles: { ...roles, 'operator-3': undefined, 'operator-4': undefined } })
    await passMinutes(3)
    await eventually('both alarms', async () =>
      (await listQuorumAlarms()).find(({ message }) => message.startsWith('operator-1, operator-2: only 2 of 4')),
    )
    await passMinutes(2)
    expect(inbox.take().filter(({ kind }) => kind === ALARM)).to.have.length(1)
    editNode({ roles: { ...roles, 'operator-4': undefined } })
    await eventually('the end of the alarm', async () => (await listQuorumAlarms()).length === 0 || undefined)
  })
})
