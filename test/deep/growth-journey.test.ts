/** A club with a 2-of-3 Safe starts on a bare chain with one system, and ends with all five. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, openSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { createSafe } from '@nexus/governance/create-safe'
import { safeContracts } from '@nexus/governance/establish'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { ensureDeployed, ensureSingletonFactory, safeArtifact } from '@nexus/runtime/chain/create2'
import { expect } from 'chai'
import { type Address, createPublicClient, createWalletClient, erc20Abi, http, parseEther } from 'viem'
import { foundry } from 'viem/chains'
import { QUICK } from '../more/support/installed-network.ts'
import { keyAt, openNetworkFolder, person, seats, startBareChain } from '../support/growing-network.ts'
import { deployMock } from '../support/mocks.ts'
import { reserveNodePorts } from '../support/node-ports.ts'
import { eventually } from '../support/process.ts'

const USD = 1_000_000n
const HOUR = 3_600
const [ANA, BEN, CLEO] = [7, 8, 9]
const members = [ANA, BEN, CLEO].map(n => person(n).address)
const lastAddress = (text: string) => text.match(/0x[0-9a-f]{40}\b/gi)?.at(-1) as Address // it has that form

/** The chain has only the club's token and Safe. The club then runs its first two commands. */
async function startClub(system: string) {
  const chain = await startBareChain()
  const client = createPublicClient({ transport: http(chain.url), pollingInterval: 50 })
  const folder = await openNetworkFolder(chain)
  const wallet = createWalletClient({ account: person(0), chain: foundry, transport: http(chain.url) })
  const wiring = { client, wallet }
  await ensureSingletonFactory(wiring)
  const deploy = (name: keyof typeof safeContracts) => ensureDeployed(wiring, name, safeArtifact(safeContracts[name]))
  const safe = await createSafe(wiring, {
    owners: members,
    threshold: 2,
    saltNonce: 0n,
    safeSingleton: await deploy('safeSingleton'),
    safeProxyFactory: await deploy('safeProxyFactory'),
    fallbackHandler: await deploy('fallbackHandler'),
  })
  await client.waitForTransactionReceipt({ hash: await wallet.sendTransaction({ to: safe, value: parseEther('9') }) })
  const token = await deployMock(chain.url, keyAt(0), 'AuthorizedStablecoin')
  for (const account of [safe, ...members]) await token.send('mint', account, 100_000n * USD)
  const first = (await client.getBlock()).number
  const port = await reserveNodePorts()
  await folder.run(
    `deploy init --systems ${system} --organisation Club --token ${token.address} --admin ${safe} --site http://127.0.0.1:${port + 10}`,
  )
  expect((await folder.apply(ANA)).left).to.deep.include({ changes: [], waits: [], warnings: [] })

  async function sumGas(): Promise<number> {
    let gas = 0n
    for (let blockNumber = (await client.getBlock()).number; blockNumber > first; blockNumber--)
      for (const hash of (await client.getBlock({ blockNumber })).transactions)
        gas += (await client.getTransactionReceipt({ hash })).gasUsed
    console.log(`      ${system}: ${gas} gas`)
    return Number(gas)
  }
  const balanceOf = (account: Address) =>
    client.readContract({ address: token.address, abi: erc20Abi, functionName: 'balanceOf', args: [account] })
  const readToday = async () => Math.floor(Number((await client.getBlock()).timestamp) / DAY) * DAY
  return { ...folder, chain, safe, token, port, sumGas, balanceOf, readToday }
}
type Club = Awaited<ReturnType<typeof startClub>>

/** Takes three commands. @returns the treasury */
async function openRail({ at, write, run }: Club): Promise<Address> {
  writeFileSync(at('charter.md'), 'Each member has one vote.')
  write('rail.json', {
    version: 4,
    name: 'Garden Club',
    metadataURI: 'https://club.example/dao.json',
    reason: 'the founding meeting',
    charter: 'charter.md',
    founders: members,
    budget: { amount: '10000 scUSD', periodDays: 365 },
    timelockDelaySeconds: DAY,
    voting: {
      delaySeconds: HOUR,
      periodSeconds: DAY,
      lateQuorumSeconds: HOUR,
      quorumPercent: 50,
      superQuorumPercent: 80,
      proposalThreshold: '1',
    },
  })
  const sign = 'deploy apply --calls decisions/opening.json'
  expect(await run('rail apply rail.json --yes', ANA)).to.include(sign)
  for (const owner of [ANA, BEN]) await run(`${sign} --yes`, owner)
  return JSON.parse(await run('rail plan rail.json --json')).treasury
}

async function applyInTurn({ apply }: Club): Promise<void> {
  for (let turn = 0; turn < 10; turn++) if ((await apply(turn % 2 ? BEN : ANA)).left.changes.length === 0) return
  expect.fail('the owners do not come to an end')
}

describe('a club that wants only a rail', () => {
  let club: Club
  after(() => club?.chain.stop().then(club.remove))

  it('opens it in five commands, and pays a proposal within 55 million gas', async () => {
    club = await startClub('rails')
    const { run, token, passDays, balanceOf, sumGas } = club
    const payee = person(20).address
    await token.send('mint', await openRail(club), 1_000n * USD)
    await passDays(1)
    await run(`rail spend --to ${payee} --amount "250 scUSD" --description seeds --yes`, ANA)
    const [{ id }] = JSON.parse(await run('rail show 1 --json')).proposals
    await passDays(0.5)
    for (const member of [ANA, BEN]) await run(`rail vote ${id} for --yes`, member)
    for (const step of ['queue', 'execute']) {
      await passDays(2)
      await run(`rail ${step} ${id} --yes`, ANA)
    }
    expect(await balanceOf(payee)).to.equal(250n * USD)
    expect(await sumGas()).to.be.at.most(55_000_000)
    await run('rail apply rail.json --yes', ANA)
  })
})

describe('a club that wants only a round', () => {
  let club: Club
  let round: Address
  let node: ChildProcess | undefined
  let readHoldings: () => Promise<unknown>
  let holdings: unknown
  after(async () => {
    if (node?.kill()) await once(node, 'exit')
    await club?.chain.stop().then(club.remove)
  })

  it('opens and funds it in five commands, within 45 million gas', async () => {
    club = await startClub('rounds')
    const { run, write, safe, balanceOf, sumGas } = club
    const gate = lastAddress(await run(`round gate --attester ${members[0]} --threshold 1 --yes`, ANA))
    const today = await club.readToday()
    const day = (n: number) => formatUtcSeconds(today + n * DAY)
    write('round.json', {
      version: 1,
      asset: 'scUSD',
      variant: 'linear',
      capBps: 6_000,
      applyUntil: day(30),
      contributeFrom: day(32),
      contributeUntil: day(45),
      reviewUntil: day(52),
      payoutUntil: day(120),
      reviewer: safe,
      gate,
      milestoneBps: [10_000],
      metadataURI: 'https://club.example/1',
    })
    const open = `round open round.json --fund "5000 scUSD" --safe ${safe} --yes --json`
    await run(`${open} --safe-tx ${JSON.parse(await run(open, ANA)).safe.hash}`, BEN)
    const [paid] = await club.chain.client.getContractEvents({
      address: club.token.address,
      abi: erc20Abi,
      eventName: 'Transfer',
      args: { from: safe },
      fromBlock: 0n,
    })
    round = paid?.args.to ?? expect.fail('the Safe has paid nothing')
    await run(`round show ${round}`)
    expect(await balanceOf(round)).to.equal(5_000n * USD)
    expect(await sumGas()).to.be.at.most(45_000_000)
  })

  it('gains a rail', async () => {
    const { edit, run, token, balanceOf } = club
    edit({ systems: ['rounds', 'rails'] })
    await applyInTurn(club)
    const treasury = await openRail(club)
    await token.send('mint', treasury, 700n * USD)
    await club.passDays(1)
    readHoldings = async () => [
      await run(`round show ${round} --json`),
      await run('rail show 1 --json'),
      await balanceOf(round),
      await balanceOf(treasury),
    ]
    holdings = await readHoldings()
  })

  it('gains operators, covers and seats', async () => {
    const { at, read, edit, addOracle, port, balanceOf, safe } = club
    writeFileSync(at('rain.csv'), 'date,rain\n2027-01-31,0.0\n')
    addOracle('scUSD', port)
    edit({
      systems: ['rounds', 'rails', 'covers'],
      seats,
      site: { ...read('network.json').site, listen: { port: port + 10 } },
      sources: { rain: { kind: 'pinned', path: 'rain.csv', url: 'https://club.example/rain.csv', licence: 'CC0-1.0' } },
      settings: QUICK,
    })
    await applyInTurn(club)
    expect(read('manifest.json')).to.include.keys('governance', 'operatorBonds')
    expect(await balanceOf(safe)).to.equal((100_000n - 5_000n - 42_000n) * USD)
  })

  it('pays a cover by its own node, and still has its round and its rail', async () => {
    const { at, write, run, chain, token, port, balanceOf } = club
    const log = openSync(at('node.log'), 'a')
    node = spawn(path.resolve('nexus'), ['node', 'run'], {
      cwd: at('.'),
      env: { ...process.env, ...club.env },
      stdio: ['ignore', log, log],
    })
    const mineUntil = (what: string, isDone: () => Promise<unknown>) =>
      eventually(what, async () => {
        await chain.request('anvil_mine', 4)
        return (await isDone()) || undefined
      }).catch(error => expect.fail(`${error.message}\n${readFileSync(at('node.log'), 'utf8').slice(-4_000)}`))
    await mineUntil('the node', async () => (await fetch(`http://127.0.0.1:${port}/ready`).catch(() => undefined))?.ok)

    const today = await club.readToday()
    const day = (n: number) => formatUtcSeconds(today + n * DAY)
    write('terms.json', {
      version: 1,
      feed: {
        model: 'rain-sum-extreme',
        modelVersion: '1.1.0',
        params: { days: 1 },
        datasetVersion: '2027',
        decimals: 1,
        source: { adapter: 'csv', dataset: 'rain', options: {} },
        uncertainty: null,
      },
      xDecimals: 1,
      formula: { rounding: 'down', knots: [{ x: '20 mm', below: '0 %', at: '100 %', above: '100 %' }] },
      asset: token.address,
      coverAssets: '1000000000',
      window: { from: day(3), to: day(4) },
      minEql: 1,
      waitingSeconds: 0,
      reportingDeadline: day(210),
    })
    write('pool.json', {
      version: 1,
      asset: 'scUSD',
      manager: members[0],
      startsAt: day(2),
      complaintBond: '500 scUSD',
      sources: { rain: 'rain.csv' },
      offers: [{ terms: 'terms.json', premiumPercent: 5 }],
    })
    const pool = /^pool: (\w+)$/m.exec(await run('pool create --allow-unmeasured pool.json --yes', ANA))?.[1]
    await run(`pool deposit ${pool} --amount "10000 scUSD" --yes`, ANA)
    await chain.moveTo(today + 2 * DAY)
    const farmer = person(20).address
    await run(`pool buy --allow-unmeasured ${pool} --offer 0 --amount "1000 scUSD" --holder ${farmer} --yes`, BEN)

    appendFileSync(at('rain.csv'), `${day(3).slice(0, 10)},31.5\n`)
    await chain.moveTo(today + 5 * DAY)
    const range = { address: club.read('manifest.json').registry, fromBlock: (await chain.client.getBlock()).number }
    await mineUntil('the evidence', async () => (await chain.client.getLogs(range)).length)
    await club.passDays(3)
    await mineUntil('the payout', () => balanceOf(farmer))
    expect(await balanceOf(farmer)).to.equal(1_000n * USD)
    expect(await readHoldings()).to.deep.equal(holdings)
  })
})
