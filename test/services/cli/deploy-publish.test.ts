/** `nexus deploy publish` with two small contracts. `test/deep/publish.test.ts` has a whole network. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type Manifest, writeManifest } from '@nexus/chain/manifest'
import { releasedContracts } from '@nexus/deploy/network/released-code'
import { createEtherscan } from '@nexus/deploy/publish/etherscan'
import { nameAddress } from '@nexus/deploy/publish/network'
import { publishAll } from '@nexus/deploy/publish/publish'
import { createSourcify } from '@nexus/deploy/publish/sourcify'
import { listTargets, type Target } from '@nexus/deploy/publish/targets'
import type { Verifier } from '@nexus/deploy/publish/verifier'
import { accounts } from '@nexus/practice/local/accounts'
import { localRpc } from '@nexus/practice/local/rpc'
import { ensureDeployed, ensureSingletonFactory, ownArtifact } from '@nexus/runtime/chain/create2'
import { expect } from 'chai'
import { type Address, createPublicClient, http } from 'viem'
import firstSharedLimits from '../../../deploy/network/first-shared-limits.json' with { type: 'json' }
import { type Explorer, startExplorer } from '../../more/support/explorer.ts'
import { type Sourcify, startSourcify } from '../../more/support/sourcify.ts'
import { nexus } from '../../support/nexus.ts'
import { type PlainNode, startPlainNode } from '../../support/plain-node.ts'

const API_KEY = 'K3Y0F7H3EXPL0R3R'
const STRANGER = accounts.keeper.address

describe('nexus deploy publish', () => {
  let chain: PlainNode
  let folder: string
  let sourcify: Sourcify
  let explorer: Explorer
  let classes: Address
  let constitution: Address
  let targets: [Target, Target]
  let pauses: number[]

  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-publish-'))
    chain = await startPlainNode({ rich: [accounts.deployer.address], blockTime: 3_600 })
    await chain.request('evm_setAutomine', true)
    const client = createPublicClient({ transport: http(chain.url), pollingInterval: 25, cacheTime: 0 })
    const wiring = { client, wallet: localRpc(chain.url).walletOf(accounts.deployer) }
    await ensureSingletonFactory(wiring)
    const deploy = (name: string) => ensureDeployed(wiring, name, ownArtifact(name), [STRANGER])
    classes = await deploy('ActionClasses')
    constitution = await deploy('Constitution')
    const genesis = (await client.getBlock({ blockNumber: 0n })).hash
    const core = { accessManager: classes, registry: classes, termsStore: classes }
    const shared = { chainId: 31_337, genesis, deployedAtBlock: 0, pools: {}, assets: {}, ...core }
    const manifest: Manifest = {
      ...shared,
      assets: { USDC: STRANGER },
      earlier: [{ ...shared, devices: constitution }],
    }
    writeManifest(path.join(folder, 'manifest.json'), manifest)
    const named = [nameAddress('classes', classes), nameAddress('constitution', constitution)]
    targets = (await listTargets(client, 31_337, named)).targets as typeof targets // both are of the package
  })
  beforeEach(async () => {
    sourcify = await startSourcify([chain.url])
    explorer = await startExplorer(chain.url, { apiKey: API_KEY, hasTraces: true })
    pauses = []
  })
  afterEach(() => {
    sourcify.stop()
    explorer.stop()
  })
  after(async () => {
    await chain?.stop()
    rmSync(folder, { recursive: true, force: true })
  })

  const run = (words: string, key = API_KEY) =>
    nexus(`deploy publish --manifest manifest.json --rpc ${chain.url} ${words}`.split(' '), {
      cwd: folder,
      env: { ...process.env, ETHERSCAN_API_KEY: key },
    })
  const toEtherscan = () => `--verifier etherscan --verifier-url ${explorer.url}/v2/api`

  const clock = {
    nowMs: () => pauses.reduce((sum, ms) => sum + ms, 0),
    sleep: async (ms: number) => void pauses.push(ms),
  }
  const openSourcify = () => createSourcify(clock, sourcify.url)
  const openEtherscan = () => createEtherscan({ clock, readArguments: async () => undefined }, explorer.url, API_KEY)
  async function publish(verifier: Verifier, some: readonly Target[] = targets): Promise<string[]> {
    const all = await publishAll({ verifier, clock, onFinished: () => {} }, some)
    return [...all.values()].map(one => ('cause' in one ? `${one.kind}: ${one.cause}` : one.kind))
  }

  it('sends Sourcify the contracts of all generations once, and names what is not its own', async () => {
    const { status, stdout, stderr } = await run(`--verifier-url ${sourcify.url}`)
    expect(status, stderr).to.equal(0)
    expect([...sourcify.verified.values()]).to.deep.equal(['ActionClasses', 'Constitution'])
    expect(stdout).to.match(new RegExp(`DeviceRegistry:generation-1 +${constitution} published`))
    expect(stdout).to.include(`${STRANGER} left out: it is not of Nexus, but a token of somebody else`)
    const again = JSON.parse((await run(`--verifier-url ${sourcify.url} --json`)).stdout)
    const states = again.contracts.map(({ state }: { state: string }) => state)
    expect(states).to.deep.equal(['already-published', 'already-published', 'left-out'])
    expect(sourcify.countSubmissions()).to.equal(2)
  })

  it("sends Etherscan each constructor's arguments, also on a plan that hides them", async () => {
    expect((await run(`${classes} ${toEtherscan()}`)).status).to.equal(0)
    expect([...explorer.verified.values()]).to.deep.equal(['ActionClasses'])
    explorer.state.isFreePlan = true
    const { status, stdout, stderr } = await run(toEtherscan())
    expect(status, stdout + stderr).to.equal(0)
    expect([...explorer.verified.values()]).to.deep.equal(['ActionClasses', 'Constitution'])
    expect(stdout + stderr).to.not.include(API_KEY)
  })

  it("ends with status 75 at the day's limit, and goes on from there", async () => {
    explorer.state.submissionsLeft = 1
    const { status, stdout } = await run(toEtherscan())
    expect(status).to.equal(75)
    expect(stdout).to.match(new RegExp(`${constitution} pending: .* takes no more today: Daily limit`))
    expect(stdout).to.include(`${classes} published`)
    explorer.state.submissionsLeft = 1
    expect((await run(toEtherscan())).status).to.equal(0)
    expect(explorer.verified.size).to.equal(2)
  })

  it('refuses a wrong key without showing it, and what else is wrong before it sends', async () => {
    const refusals = [
      [toEtherscan(), 'refuses the key in ETHERSCAN_API_KEY', 'AN0TH3RK3Y'],
      [toEtherscan(), 'set the variable ETHERSCAN_API_KEY', ''],
      [`--verifier-url ${explorer.url}`, "not as Sourcify's API v2 does"],
      [`--verifier etherscan --verifier-url ${sourcify.url}`, "not as Etherscan's API does"],
      [`Pools --verifier-url ${sourcify.url}`, 'address, or one of: AccessManager'],
      [`${accounts.sponsor.address} --verifier-url ${sourcify.url}`, 'the network has no contract'],
    ]
    for (const [words = '', cause = '', key = API_KEY] of refusals) {
      const { status, stdout, stderr } = await run(words, key)
      expect([status, stdout], stderr).to.deep.equal([2, ''])
      expect(stderr).to.include(cause).and.not.include(API_KEY).and.not.include('AN0TH3RK3Y')
    }
  })

  it('waits for queues, rate limits and an explorer that is behind the chain', async () => {
    Object.assign(sourcify.state, { rateLimited: 2, queued: 6 })
    expect(await publish(openSourcify())).to.deep.equal(['published', 'published'])
    expect(pauses.slice(0, 2), 'as Retry-After says').to.deep.equal([7_000, 7_000])
    Object.assign(explorer.state, { rateLimited: 2, queued: 2, unindexed: 1 })
    expect(await publish(openEtherscan())).to.deep.equal(['published', 'published'])
    expect([sourcify.countSubmissions(), explorer.countSubmissions()]).to.deep.equal([2, 2])
  })

  it('takes up the job of an interrupted run, and gives up on one that never ends', async () => {
    sourcify.state.queued = 4
    await openSourcify().submit(targets[0])
    expect(await publish(openSourcify(), [targets[0]])).to.deep.equal(['already-published'])
    expect(sourcify.countSubmissions()).to.equal(1)
    sourcify.state.queued = Number.POSITIVE_INFINITY
    expect(await publish(openSourcify(), [targets[1]])).to.deep.equal([
      'pending: Sourcify has not finished compiling it',
    ])
  })

  it('goes on after a contract that is refused, or for which the server fails', async () => {
    const [first, second] = targets
    const misplaced = { ...second, address: classes }
    const [refusal, other] = await publish(openSourcify(), [misplaced, second])
    expect([refusal, other]).to.deep.equal([
      "refused: The onchain and recompiled bytecodes don't match. (no_match)",
      'published',
    ])
    sourcify.state.hasNoCompiler = true
    expect((await publish(openSourcify(), [first])).join()).to.match(/^pending: .* with an error of its own$/)
    sourcify.state.hasNoCompiler = false
    sourcify.state.broken = constitution.toLowerCase()
    expect((await publish(openSourcify(), [second, first])).join()).to.match(/^pending: .* status 500,published$/)
    explorer.state.isFreePlan = true
    expect((await publish(openEtherscan(), [first])).join()).to.include("sent without its constructor's arguments")
  })

  it('leaves out the code of an earlier release, and says where its sources are', async () => {
    const { bytecode } = firstSharedLimits
    const { runtimeBytes } = releasedContracts().findLast(one => one.artifact === 'SharedLimits') ?? expect.fail()
    const runtime = `0x${bytecode.slice(-2 * runtimeBytes)}`
    const address = accounts.sponsor.address
    await chain.request('anvil_setCode', address, runtime)
    const { stdout } = await run(`${address} --verifier-url ${sourcify.url}`)
    expect(stdout).to.match(/left out: its code is of the \w+ release, whose sources this package lacks/)
  })
})
