/** Needs Python's asyncua on the PATH (conda-forge), the npm registry once for `node-opcua-client`, and the ports of support/hand-steps.ts. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { erc20Abi, type Hex } from 'viem'
import { readerOf } from '../support/deploy-page.ts'
import { appointOperators, deployContracts, startServices, TODAY } from '../support/first-cover.ts'
import { nexus } from '../support/nexus.ts'
import { type PlainNode, startPlainNode } from '../support/plain-node.ts'
import { until } from '../support/process.ts'
import { HOUR, PUMPS, type Pump, provenHours, QUARTERS, START } from './results/field.ts'
import { startGateways } from './results/gateways.ts'

const DAY = 24 * HOUR
const PAYMENT = 150_000_000n
const STORE = 'http://127.0.0.1:7421'
const { keeper: checker, underwriter: witness } = accounts
const [payee] = accounts.holders
const page = readFileSync('docs/how-to/results.md', 'utf8')

interface Period {
  paidAssets: string
  isRecomputed: boolean
  settlements: string[]
  sites: { result: string }[]
}

describe('twenty pumps over a year, by OPC UA, Modbus and carried files', () => {
  let folder: string
  let node: PlainNode
  let reader: ReturnType<typeof readerOf>
  let field: Awaited<ReturnType<typeof startGateways>>
  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-pumps-'))
    node = await startPlainNode({
      rich: [payee.address, checker.address],
      blockTime: 0.3,
      startsAt: TODAY,
      stateBlocks: 100_000,
    })
    reader = readerOf(node, folder)
    field = await startGateways(folder)
  })
  after(async () => {
    await reader?.stop()
    await field?.stop()
    await node?.stop()
    rmSync(folder, { recursive: true, force: true })
  })

  const now = async () => Number((await node.client.getBlock()).timestamp)
  const waitFor = (what: string, isTrue: () => Promise<boolean>) =>
    until(async () => (await isTrue()) || undefined, { what, withinMs: 900_000, everyMs: 1_000 })
  const balanceOf = (account: Hex) =>
    node.client.readContract({
      address: reader.manifest().assets['nxUSD'] ?? '0x',
      abi: erc20Abi,
      functionName: 'balanceOf',
      args: [account],
    })

  /** Runs a command of the manual. Options in `more` replace the manual's. Without `as`, the deployer signs, who is the funder. */
  async function follow(
    command: string,
    more: readonly string[] = [],
    { as, status = 0 }: { as?: Account; status?: number } = {},
  ) {
    const line = page.split('\n').find(text => text.startsWith(`nexus ${command} `)) ?? expect.fail(command)
    const filled = line.replace(/\$([A-Z_]+)/g, (_, name: string) => reader.names[name] ?? expect.fail(name))
    const words = [...filled.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, word]) => quoted ?? word ?? '').slice(1)
    const args = words.map(word => (word === 'kanyonyoo' ? (reader.names['PUMP'] ?? word) : word))
    const { NEXUS_KEYSTORE: _, NEXUS_PASSPHRASE: __, ...keyless } = reader.env
    const env = as ? { ...keyless, KEY: as.privateKey } : reader.env
    const ran = await nexus([...args, ...more, ...(as ? ['--key-env', 'KEY'] : [])], { cwd: folder, env })
    expect(ran.status, `${line}: ${ran.stdout}${ran.stderr}`).to.equal(status)
    return ran.stdout
  }
  const SEND = ['--yes', '--json']

  const sites = new Map<Pump, string>()
  /** Since when each pump has a valid inspection. */
  const inspected = new Map<Pump, number>()
  async function inspect(pump: Pump, passes = true): Promise<void> {
    const at = await now()
    Object.assign(reader.names, { SITE: sites.get(pump), TESTED_AT: formatUtcSeconds(at) })
    await follow('station sign-check', passes ? [] : ['--measured', '0'], { as: witness })
    await follow('station record-check', SEND, { as: checker })
    if (passes) inspected.set(pump, at)
    else inspected.delete(pump)
  }

  /** Sections 1 to 5 of the manual, on a network of support/hand-steps.ts. Pump 1 gets no inspection yet. @returns the funder */
  async function setUp(): Promise<Hex> {
    const funder = await deployContracts(node, reader)
    await appointOperators(node, reader)
    Object.assign(reader.names, {
      PAYEE: payee.address,
      WITNESS: witness.address,
      CHECKER: checker.address,
      RECEIVER: field.url,
    })
    await follow('credential issue', SEND)
    for (const pump of PUMPS) {
      reader.names['PUMP'] = pump.name
      const announced = await follow('station announce', ['--devices', `${pump.way}/devices.json`, ...SEND], {
        as: payee,
      })
      sites.set(pump, JSON.parse(announced).effects.site)
      if (pump.n !== 1) await inspect(pump)
    }
    writeFileSync(
      reader.file('sites.csv'),
      ['name,site', ...PUMPS.map(pump => `${pump.name},${sites.get(pump)}`)].join('\n'),
    )
    const { plan } = JSON.parse(await follow('plan new', ['--json']))
    writeFileSync(reader.file('pumps.json'), JSON.stringify({ ...plan, maxPauseMinutes: 60, inspectionDays: 400 }))
    expect(await follow('plan check', [], { status: 3 })).to.match(/pump-1 +earns nothing: it has had no inspection/)
    for (const n of [1, 2, 3, 4]) {
      reader.names['CONFIG'] = `operator-${n}/relayer.json`
      await follow('operator allow')
    }
    await startServices(node, reader) // the funding asks the operators whether they measure the sites
    reader.names['POOL'] = JSON.parse(await follow('plan fund', SEND)).effects.poolId
    await node.moveTo(START - 3 * DAY)
    await follow('plan fund', SEND)
    return funder
  }

  const countAnchors = async () =>
    (
      await node.client.getContractEvents({
        address: reader.manifest().registry,
        abi: evidenceRegistryAbi,
        eventName: 'AepAnchored',
        fromBlock: 0n,
      })
    ).length

  /** Waits for the operators, lets the challenge window pass, and waits for the keeper. */
  async function awaitPayment(anchors: number, total: bigint): Promise<void> {
    await waitFor(`${anchors} results are on chain`, async () => (await countAnchors()) >= anchors)
    await node.moveTo((await now()) + HOUR + 60)
    await waitFor(`the payee has ${total}`, async () => (await balanceOf(payee.address)) >= total)
    expect([await countAnchors(), await balanceOf(payee.address)]).to.deep.equal([anchors, total])
  }

  /** The stick of the last quarter stays in a drawer. */
  async function runYear(): Promise<void> {
    await field.runUntil(0)
    for (const quarter of QUARTERS) {
      await field.runUntil(quarter.to + 2)
      if (quarter !== QUARTERS.at(-1)) await field.carry()
    }
  }

  it('are paid each quarter what an independent calculation says', async () => {
    // The field runs ahead of the chain, so that the services need not wait for it.
    const [funder] = await Promise.all([setUp(), runYear()])
    const funderKept = await balanceOf(funder)
    const [late = expect.fail(), failing = expect.fail()] = [PUMPS[1], PUMPS[8]]
    const expected: { paidAssets: string; results: string[] }[] = []
    let total = 0n
    for (const [n, quarter] of QUARTERS.entries()) {
      const hoursOf = (pump: Pump) => provenHours(pump, quarter, inspected.get(pump) ?? Number.POSITIVE_INFINITY)
      const length = quarter.to - quarter.from
      const earnedBy = (pumps: readonly Pump[]) =>
        PAYMENT * BigInt(pumps.filter(pump => 100 * hoursOf(pump) >= 96 * length).length)
      await node.moveTo(START + quarter.to * HOUR + 3 * DAY + 60)
      if (quarter === QUARTERS.at(-1)) {
        const connected = PUMPS.filter(({ way }) => way !== 'carried')
        await awaitPayment(20 * n + connected.length, total + earnedBy(connected))
        await field.carry()
      }
      total += earnedBy(PUMPS)
      await awaitPayment(20 * (n + 1), total)
      expected.push({
        paidAssets: `${earnedBy(PUMPS)}`,
        results: PUMPS.map(pump => `${Math.floor((10_000 * hoursOf(pump)) / length)}`),
      })
      if (n === 0) await inspect(late)
      if (n === 1 || n === 2) await inspect(failing, n === 2)
    }
    expect(expected[0]?.results.slice(1, 4), 'uninspected, just enough, and an hour short').to.deep.equal([
      '0',
      '9601',
      '9597',
    ])

    const periods: Period[] = JSON.parse(await follow('plan report', ['--store', STORE, '--json'])).periods
    expect(
      periods.map(({ paidAssets, sites }) => ({ paidAssets, results: sites.map(({ result }) => result) })),
    ).to.deep.equal(expected)
    expect(periods.map(({ isRecomputed }) => isRecomputed)).to.deep.equal([true, true, true, true])
    const partial = await nexus(['reconstruct', periods[3]?.settlements[0] ?? '', '--store', STORE], {
      cwd: folder,
      env: reader.env,
    })
    expect(partial.status, `${partial.stdout}${partial.stderr}`).to.equal(0)

    await follow('pool collect', SEND)
    const returned = (await balanceOf(funder)) - funderKept
    expect(
      Number(80n * PAYMENT - total - returned),
      'rounding keeps at most a base unit for each payment',
    ).to.be.within(0, 8)
    console.log(
      `      quarters paid ${expected.map(({ paidAssets }) => Number(paidAssets) / 1e6).join(', ')} of 3000 nxUSD`,
    )
  })
})
