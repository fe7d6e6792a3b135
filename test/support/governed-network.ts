/** A network of `nexus deploy` with four bonded operators and six seats. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { readManifest } from '@nexus/chain/manifest'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { type LocalRpc, localRpc } from '@nexus/practice/local/rpc'
import { unlockKeystore } from '@nexus/runtime/keys/keystore'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { expect } from 'chai'
import { type Address, erc20Abi } from 'viem'
import { nexus } from './nexus.ts'
import { startPlainNode } from './plain-node.ts'

export const SEAT_NAMES = [
  'Insurance regulator',
  'Farmers’ union',
  'University',
  'Development bank',
  'Relief agency',
  'Reinsurer',
]
const OPERATOR_NAMES = ['Weather service', 'Water authority', 'Research station', 'Survey office']
const { sponsor: deployer, underwriter, keeper, holders, seats } = accounts

export type GovernedNetwork = Awaited<ReturnType<typeof startGovernedNetwork>>

export interface GovernedOptions {
  /** From each lost bond, such as `50 nxUSD`. By default there is none. */
  accuserReward?: string
  /** Runs commands while the deployer has its powers. */
  beforeHandOver?(run: (account: Account, ...args: string[]) => Promise<string>): Promise<unknown>
  /** Runs before the hand-over. It returns the owners of those seats that the test accounts shall not hold, by the seat's number. */
  seatOwners?(rpc: LocalRpc): Promise<Readonly<Record<number, Address>>>
}

/** Its clock starts on 1 January 2024. */
export async function startGovernedNetwork(options: GovernedOptions = {}) {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-governed-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  const at = (...names: string[]) => path.join(folder, ...names)
  const rich = [deployer, underwriter, keeper, ...holders, ...seats].map(({ address }) => address)
  const chain = await startPlainNode({ rich, blockTime: 3_600, startsAt: Date.UTC(2024, 0, 1) / 1_000 })
  await chain.request('evm_setIntervalMining', 0)
  await chain.request('evm_setAutomine', true)
  const rpc = localRpc(chain.url)
  const clock = chainClock(rpc.request)

  async function run({ privateKey: KEY }: Account, ...args: string[]): Promise<string> {
    const env = { ...process.env, KEY, NEXUS_KEY_ENV: 'KEY', NEXUS_RPC: chain.url, NEXUS_MANIFEST: 'manifest.json' }
    const { status, stdout, stderr } = await nexus(args, { cwd: folder, env })
    expect(status, `nexus ${args.join(' ')}: ${stderr}`).to.equal(0)
    return stdout
  }
  function save(name: string, json: object): string {
    writeFileSync(at(name), JSON.stringify(json))
    return name
  }
  const parameters = { version: 2, preset: 'testnet', challengeWindow: '2 days', operatorBond: '10000 nxUSD' }
  await run(
    deployer,
    'deploy',
    '--parameters',
    save('parameters.json', { ...parameters, accuserReward: options.accuserReward }),
    '--yes',
  )

  const operators = []
  for (const [n, name] of OPERATOR_NAMES.entries()) {
    const dir = `operator-${n}`
    await run(deployer, 'operator', 'init', '--dir', dir, '--url', `https://127.0.0.1:${7_421 + n}`)
    const key = await unlockKeystore({ keystoreFile: at(dir, 'keystore.json'), passphraseFile: at(dir, 'passphrase') })
    operators.push({ name, address: key.account.address, privateKey: key.privateKey, file: `${dir}/operator.json` })
  }
  operators.sort((a, b) => Number(BigInt(a.address) - BigInt(b.address)))
  const activeFrom = (await clock.nowSeconds()) + 3 * 86_400
  const committee = [...operators.map(({ file }) => file), '--active-from', formatUtcSeconds(activeFrom), '--yes']
  for (const { address } of operators) await run(deployer, 'operator', 'bond', ...committee, '--operator', address)
  await run(deployer, 'deploy', 'operators', ...committee)
  await options.beforeHandOver?.(run)
  const owners = (await options.seatOwners?.(rpc)) ?? {}
  const institutions = SEAT_NAMES.map((name, n) => ({
    name,
    owner: `${owners[n] ?? seats[n]?.address}`,
    until: `2025-0${n + 1}-15`,
  }))
  await run(
    deployer,
    'deploy',
    'hand-over',
    save('seats.json', { version: 1, disputeBond: '500 nxUSD', seats: institutions }),
    '--yes',
  )
  await clock.moveTo(activeFrom)

  const manifest = readManifest(at('manifest.json'))
  const names = Object.fromEntries([
    ...institutions.map(({ owner, name }) => [owner, name]),
    ...operators.map(({ address, name }) => [address, name]),
    [underwriter.address, 'Lake Mutual'],
    [holders[0].address, 'North ward'],
    [holders[1].address, 'South ward'],
  ])
  const token = manifest.assets['nxUSD'] ?? '0x'
  return {
    url: chain.url,
    rpc,
    clock,
    manifest,
    names,
    operators,
    run,
    save,
    /** The path of a file that commands read or wrote. */
    at,
    mint: (to: Address, assets: bigint) =>
      rpc.send(deployer, { address: token, abi: testStablecoinAbi, functionName: 'mint', args: [to, assets] }),
    /** Gives an account ether for its fees. */
    fund: (to: Address) => chain.request('anvil_setBalance', to, `0x${(10n ** 20n).toString(16)}`),
    balance: (account: Address) =>
      rpc.client.readContract({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [account] }),
    stop: chain.stop,
  }
}
