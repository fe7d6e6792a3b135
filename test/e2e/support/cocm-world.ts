/** A network for rounds, with the command line and keepers beside it. Donors and projects are accounts that the chain impersonates. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { easAbi } from '@nexus/chain/eas'
import { writeManifest } from '@nexus/chain/manifest'
import { postedResultOf } from '@nexus/cli/keeper/posted-results'
import { openNetwork } from '@nexus/cli/shared/network'
import { residentSchemaId } from '@nexus/funding/chain/eas'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { readKeeperConfig } from '@nexus/payout/keeper/config'
import { configurationOf } from '@nexus/payout/keeper/create'
import { type RunningKeeper, startKeeper } from '@nexus/payout/keeper/keeper'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { writeKeystore } from '@nexus/practice/local/keys'
import { localRpc } from '@nexus/practice/local/rpc'
import type { Alarm } from '@nexus/runtime/alarms/alarms'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { expect } from 'chai'
import { type Abi, type Address, encodeFunctionData, getAddress, type Hex, keccak256, toHex, zeroHash } from 'viem'
import { deployNexus } from '../../../services/lib/src/testing/deploy-nexus.ts'
import { type Basket, PROJECTS, TOKEN } from '../../services/funding/cocm/gitcoin.ts'
import { startEmptyChain } from '../../support/deployed-chain.ts'
import { nexus } from '../../support/nexus.ts'
import { eventually } from '../../support/process.ts'

const accountOf = (name: string) => getAddress(keccak256(toHex(name)).slice(0, 42))
export const donorAt = (n: number) => accountOf(`donor ${n}`)
export const recipientOf = (round: Address, projectId: number) => accountOf(`${round} ${projectId}`)

interface Call {
  address: Address
  abi: Abi
  functionName: string
  args: readonly unknown[]
}

export type CocmWorld = Awaited<ReturnType<typeof startCocmWorld>>

export async function startCocmWorld() {
  const { deployer: admin, reviewer } = accounts
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-cocm-'))
  const file = (name: string) => path.join(folder, name)
  const chain = await startEmptyChain({ start: '2027-03-01T00:00:00Z' })
  const rpc = localRpc(chain.url)
  const clock = chainClock(rpc.request)
  const { manifest, token } = await deployNexus(rpc.walletOf(admin), { systems: ['rounds'] })
  writeManifest(file('manifest.json'), manifest)
  await rpc.request('anvil_autoImpersonateAccount', true)
  const start = await clock.nowSeconds()
  const at = (days: number) => start + days * DAY
  const day = (days: number) => formatUtcSeconds(at(days))
  const keepers: RunningKeeper[] = []
  const funded = new Set<Address>()

  async function fund(account: Address): Promise<void> {
    if (!funded.has(account)) await rpc.request('anvil_setBalance', account, toHex(10n ** 20n))
    funded.add(account)
  }
  async function send(from: Address, call: Call): Promise<void> {
    await fund(from)
    const request = { from, to: call.address, data: encodeFunctionData(call), gas: toHex(3_000_000) }
    const { status } = (await rpc.request('eth_sendTransactionSync', request)) as { status: Hex } // a receipt
    expect(status, call.functionName).to.equal('0x1')
  }
  async function run(who: Account, ...args: string[]) {
    await fund(who.address)
    const env = { NEXUS_RPC: chain.url, NEXUS_MANIFEST: 'manifest.json', NEXUS_KEY_ENV: 'KEY', KEY: who.privateKey }
    return nexus(args, { cwd: folder, env: { ...env, HOME: folder, NEXUS_EVENT_CACHE: 'off' } })
  }
  async function ask(who: Account, ...args: string[]) {
    const { status, stdout, stderr } = await run(who, ...args, '--json')
    expect(status, `${args.join(' ')}: ${stderr}`).to.equal(0)
    return JSON.parse(stdout)
  }
  const act = (who: Account, ...args: string[]) => ask(who, ...args, '--yes')

  let files = 0
  function writeTerms(gate: Address, terms: object): string {
    const name = `terms-${++files}.json`
    const times = { applyUntil: day(2), contributeFrom: day(3), contributeUntil: day(10), reviewUntil: day(18) }
    const usual = { version: 1, asset: 'nxUSD', metadataURI: `data:,${files}`, reviewer: reviewer.address, gate }
    writeFileSync(file(name), JSON.stringify({ ...usual, ...times, payoutUntil: day(200), ...terms }))
    return name
  }
  async function attest(attester: Account, gate: Address, people: readonly Address[]): Promise<Map<Address, Hex>> {
    writeFileSync(
      file('people.csv'),
      ['account,person', ...people.map(one => `${one},${BigInt(one) % 10n ** 12n}`)].join('\n'),
    )
    const attested: { account: Address; attestation: Hex }[] = (
      await act(attester, 'round', 'attest', gate, '--list', 'people.csv')
    ).attested
    return new Map(attested.map(one => [getAddress(one.account), one.attestation]))
  }
  async function acceptProjects(round: Address): Promise<void> {
    const contract = { address: round, abi: quadraticRoundAbi }
    for (const [n, name] of PROJECTS.entries()) {
      const [applicant, hash] = [recipientOf(round, n), keccak256(toHex(name))]
      await send(applicant, { ...contract, functionName: 'applyAsProject', args: [hash, `data:,${name}`] })
      await send(reviewer.address, { ...contract, functionName: 'review', args: [applicant, hash, true, zeroHash] })
    }
  }

  return {
    rpcUrl: chain.url,
    rpc,
    manifest,
    token,
    file,
    acceptProjects,
    network: await openNetwork({ rpc: chain.url, manifest: file('manifest.json') }),
    clock,
    at,
    day,
    send,
    run,
    act,
    attest,
    writeTerms,
    moveTo: (days: number) => clock.moveTo(at(days)),
    look: (...args: string[]) => ask(admin, ...args),
    balance: (account: Address) =>
      rpc.client.readContract({ address: token, abi: testStablecoinAbi, functionName: 'balanceOf', args: [account] }),
    deployGate: async ({ address }: Account): Promise<Address> =>
      (await act(admin, 'round', 'gate', '--attester', address, '--threshold', '1')).gate,

    /** @returns the command's error */
    async refused(who: Account, ...args: string[]) {
      const { status, stdout, stderr } = await run(who, ...args, '--yes', '--json')
      expect(status, stdout).not.to.equal(0)
      return JSON.parse(stderr)
    },

    /** Opens a round with a pool of 10,000, and accepts the projects. */
    async open(gate: Address, terms: object): Promise<Address> {
      const { round } = (await act(admin, 'round', 'open', writeTerms(gate, terms), '--fund', '10000 nxUSD')).effects
      await acceptProjects(round)
      return round
    },

    /** Attests a donor for each basket, who gives it in each of the rounds. */
    async give(
      attester: Account,
      gate: Address,
      rounds: readonly Address[],
      baskets: readonly Basket[],
    ): Promise<void> {
      const uids = await attest(attester, gate, [...baskets.keys()].map(donorAt))
      const coin = { address: token, abi: testStablecoinAbi }
      const plenty = BigInt(1_000 * TOKEN)
      for (const [n, basket] of baskets.entries()) {
        const donor = donorAt(n)
        const gifts = PROJECTS.flatMap((name, id) =>
          basket[name] ? (BigInt(id) << 224n) | BigInt(basket[name] * TOKEN) : [],
        )
        await send(admin.address, { ...coin, functionName: 'mint', args: [donor, plenty] })
        for (const address of rounds) {
          await send(donor, { ...coin, functionName: 'approve', args: [address, plenty] })
          await send(donor, {
            address,
            abi: quadraticRoundAbi,
            functionName: 'contribute',
            args: [uids.get(donor), gifts],
          })
        }
      }
    },

    /** Revokes the attestation with which an account is registered in a round. */
    async revoke(attester: Account, address: Address, account: Address): Promise<void> {
      const uid = await rpc.client.readContract({
        address,
        abi: quadraticRoundAbi,
        functionName: 'attestationOf',
        args: [account],
      })
      await send(attester.address, {
        address: manifest.funding?.attestations ?? expect.fail('no attestations'),
        abi: easAbi,
        functionName: 'revoke',
        args: [{ schema: residentSchemaId, data: { uid, value: 0n } }],
      })
    },

    async startKeeper(account: Account) {
      await fund(account.address)
      const own = mkdtempSync(file('keeper-'))
      await writeKeystore(account, path.join(own, 'keystore.json'), path.join(own, 'passphrase'))
      const usual = configurationOf({ rpcUrls: [chain.url], manifest, port: 0, relayers: [] })
      const logLevel = process.env['NEXUS_TEST_LOG'] ?? 'silent'
      const config = { ...usual, chain: { ...usual.chain, confirmations: 1, pollMs: 100, idleMs: 100 }, logLevel }
      writeFileSync(path.join(own, 'keeper.json'), JSON.stringify(config))
      const keeper = await startKeeper(readKeeperConfig(path.join(own, 'keeper.json')), { postedResultOf })
      keepers.push(keeper)
      return {
        stop: () => keepers.pop()?.stop(),
        alarm: (code: string) =>
          eventually(`the alarm ${code}`, async () => {
            const { alarms } = (await (await fetch(`${keeper.url}/ready`)).json()) as { alarms?: Alarm[] }
            return alarms?.find(one => one.code === code)
          }),
      }
    },

    async stop(): Promise<void> {
      for (const keeper of keepers) await keeper.stop()
      await chain.stop()
      rmSync(folder, { recursive: true, force: true })
    },
  }
}
