/** A network of `nexus deploy` with four operators, an observatory that serves the studio, a keeper and the web app. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readManifest } from '@nexus/chain/manifest'
import { accounts } from '@nexus/practice/local/accounts'
import { isReady } from '@nexus/practice/local/http'
import { localRpc } from '@nexus/practice/local/rpc'
import { serveWebApplication } from '@nexus/practice/local/web-application'
import { MULTICALL3 } from '@nexus/runtime/chain/profiles'
import { freePorts } from '@nexus/runtime/http/ports'
import { createLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { type Address, erc20Abi, keccak256, stringToHex, toHex } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { builtPages } from '../../dapp/support/recorded-run.ts'
import { serveFrame } from '../../dapp/support/safe.ts'
import { lakeFiles, lakeTable, toZip } from '../../services/evidence/marketplace/fixture.ts'
import { deployMulticall3 } from '../../support/multicall3.ts'
import { nexus } from '../../support/nexus.ts'
import { startPlainNode } from '../../support/plain-node.ts'
import { eventually } from '../../support/process.ts'
import { startPublishers } from '../../support/publishers.ts'
import { staticHost } from '../../support/static-host.ts'

export function person(name: string) {
  const key = keccak256(stringToHex(name))
  return { key, address: privateKeyToAddress(key) }
}

const PAYING = ['insurer', 'cooperative', 'donor', 'farmer en', 'farmer ar', 'farmer sw']
const OPERATORS = ['operator-1', 'operator-2', 'operator-3', 'operator-4']
const POLLING = { pollMs: 1_000, idleMs: 3_000, confirmations: 1 }

async function stop(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return
  child.kill()
  await once(child, 'exit')
}

/** The chain begins on 5 January 2026. @param cleanUp gets what stops each part */
export async function startStudioNetwork(rainCsv: string, districtsCsv: string, cleanUp: (() => unknown)[]) {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-studio-'))
  cleanUp.push(() => rmSync(folder, { recursive: true }))
  const at = (name: string) => path.join(folder, name)
  const read = (name: string) => JSON.parse(readFileSync(at(name), 'utf8'))
  const write = (name: string, json: object) => writeFileSync(at(name), JSON.stringify(json))
  const rich = ['deployer', 'author', ...PAYING].map(name => person(name).address)
  rich.push(accounts.sponsor.address) // it creates Safes, and sends their transactions
  const chain = await startPlainNode({ rich, blockTime: 3_600, startsAt: Date.parse('2026-01-05') / 1_000 })
  mkdirSync(at('www'))
  const [www, mirrors] = [await staticHost(at('www')), await startPublishers(Math.floor(Date.now() / 86_400_000))]
  cleanUp.push(chain.stop, www.close, mirrors.close)
  await chain.request('evm_setIntervalMining', 0)
  await chain.request('evm_setAutomine', true)
  await chain.request('anvil_setBalance', accounts.deployer.address, toHex(10n ** 19n))
  const multicall = await deployMulticall3(localRpc(chain.url))
  await chain.request('anvil_setCode', MULTICALL3, await chain.client.getCode({ address: multicall }))

  async function run(line: string, who = 'deployer'): Promise<string> {
    const env = {
      ...process.env,
      KEY: person(who).key,
      NEXUS_KEY_ENV: 'KEY',
      NEXUS_RPC: chain.url,
      NEXUS_MANIFEST: 'manifest.json',
    }
    const { status, stdout, stderr } = await nexus(line.split(' '), { cwd: folder, env })
    expect(status, `nexus ${line}: ${stderr}`).to.equal(0)
    return stdout
  }
  async function start(command: string, dir: string, settings: object = {}): Promise<ChildProcess> {
    const file = `${dir}/${command}.json`
    const config = read(file)
    write(file, { ...config, ...settings, chain: { ...config.chain, ...POLLING } })
    const args = [path.resolve('services/cli/src/main.ts'), command, '--config', file]
    const child = spawn(process.execPath, args, { cwd: folder, stdio: 'ignore' })
    cleanUp.push(() => stop(child))
    await eventually(
      `${dir} is ready`,
      async () => child.exitCode !== null || (await isReady(`http://127.0.0.1:${config.listen.port}`)) || undefined,
    )
    expect(child.exitCode, dir).to.equal(null)
    return child
  }

  const [studioPort, observatoryPort, keeperPort, ...ports] = await freePorts(3 + OPERATORS.length)
  write('parameters.json', { version: 2, preset: 'testnet' })
  await run('deploy --parameters parameters.json --yes')
  await run(`deploy mint ${PAYING.map(name => person(name).address).join(' ')} --amount 100000000000base --yes`)
  writeFileSync(at('kisumu.csv'), rainCsv)
  writeFileSync(at('districts.csv'), districtsCsv)
  for (const [n, dir] of OPERATORS.entries())
    await run(
      `operator init --dir ${dir} --url http://127.0.0.1:${ports[n]} --source kisumu=kisumu.csv --source districts=districts.csv --publish www/${dir} --public-url ${www.url}/${dir}`,
    )
  const files = OPERATORS.map(dir => `${dir}/operator.json`).join(' ')
  await run(`deploy operators ${files} --yes`)

  writeFileSync(at('www/north.csv'), lakeTable(new Date().toISOString().slice(0, 10)))
  writeFileSync(at('www/lakes.zip'), toZip(lakeFiles(pack => Object.assign(pack, { authorPercent: 3 }), www.url)))
  await run(`pack publish www/lakes.zip --uri ${www.url}/lakes.zip --yes`, 'author')
  await run('registry certify lakes --cl 1 --eql 1 --expires 2027-12-31 --reason reviewed --yes')
  for (const dir of OPERATORS) {
    await run(`operator peers ${files} --config ${dir}/relayer.json`)
    await run(`pack add lakes@1.0.0 --config ${dir}/relayer.json --allow-host ${new URL(www.url).host}`)
  }

  const mirrored = ['nasa-power', 'geoglows'].map(name => `--source ${name}=${mirrors.at(name)}`).join(' ')
  await run(
    `observatory init --operator operator-1 --listen ${observatoryPort} --studio-port ${studioPort} ${mirrored}`,
  )
  await run(`keeper init --listen ${keeperPort}`)
  for (const dir of [...OPERATORS, 'keeper'])
    await chain.request(
      'anvil_setBalance',
      `0x${read(`${dir}/keystore.json`).address.replace(/^0x/, '')}`,
      toHex(10n ** 19n),
    )
  const relayers = await Promise.all(OPERATORS.map(dir => start('relayer', dir)))
  await Promise.all([
    start('observatory', 'observatory', { sourceRetryMs: 2_000 }),
    start('keeper', 'keeper', { drandUrls: [] }),
  ])

  const manifest = readManifest(at('manifest.json'))
  const safeApp = await serveFrame()
  cleanUp.push(safeApp.stop)
  const site = await serveWebApplication({
    log: createLog('web pages', 'silent'),
    folder: await builtPages(),
    config: {
      rpcUrls: [chain.url],
      manifest,
      relayers: [],
      safeOrigin: safeApp.origin,
      studioNodes: [`http://127.0.0.1:${studioPort}`],
      names: { [person('insurer').address]: 'Lake Mutual' },
    },
    listen: { host: '127.0.0.1', port: 0 },
  })
  cleanUp.push(site.stop)
  const token = { address: manifest.assets['nxUSD'] ?? expect.fail('no token'), abi: erc20Abi }
  return {
    url: site.url,
    safeApp,
    chain,
    manifest,
    at,
    run,
    moveTo: (time: string) => chain.moveTo(Date.parse(time) / 1_000),
    balanceOf: (account: Address) =>
      chain.client.readContract({ ...token, functionName: 'balanceOf', args: [account] }),
    /** The gauge reports the same rain for each of these days. */
    rain(from: string, to: string, mm: number): void {
      for (let day = Date.parse(from); day <= Date.parse(to); day += 86_400_000)
        appendFileSync(at('kisumu.csv'), `${new Date(day).toISOString().slice(0, 10)},${mm}.0\n`)
    },
    /** Relayers have no mirrors, so they must never see a sold cover on a real publisher. */
    stopRelayers: () => Promise.all(relayers.map(stop)),
  }
}

export type StudioNetwork = Awaited<ReturnType<typeof startStudioNetwork>>
