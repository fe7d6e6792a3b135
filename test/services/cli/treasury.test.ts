/** The treasuries of the seats and of a rail, by the commands. The tests build on each other. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { commonsFundAbi } from '@nexus/chain/abi/CommonsFund'
import type { Manifest } from '@nexus/chain/manifest'
import { governanceOf } from '@nexus/governance/contracts'
import { effectLines } from '@nexus/governance/effects/text'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { expect } from 'chai'
import {
  type Address,
  createPublicClient,
  encodeFunctionData,
  erc20Abi,
  getAddress,
  type Hex,
  http,
  type PublicClient,
  toHex,
  zeroHash,
} from 'viem'
import { mnemonicToAccount } from 'viem/accounts'
import { sendTransaction } from 'viem/actions'
import { planOfficers } from '../../../deploy/apply/steps/officers.ts'
import type { World } from '../../../deploy/apply/world.ts'
import { describeOfficerRemedy } from '../../../deploy/network/officer-safe.ts'
import * as sdk from '../../../services/lib/src/index.ts'
import * as testing from '../../../services/lib/src/testing.ts'
import { spawnAnvil } from '../../support/anvil.ts'
import { nexus } from '../../support/nexus.ts'

const people = Array.from({ length: 20 }, (_, addressIndex) =>
  mnemonicToAccount(`${'test '.repeat(11)}junk`, { addressIndex }),
)
const SEAT = 14
const [ana, ben, cara] = ['aa', 'bb', 'cc'].map(byte => getAddress(`0x${byte.repeat(20)}`)) as [
  Address,
  Address,
  Address,
]
const vault: Address = '0x000000000000000000000000000000000000bEEF'
const DEPOSIT = 'deposit(uint256 assets,address receiver)'

describe('the treasuries of the seats and of a rail (long)', () => {
  let node: Awaited<ReturnType<typeof spawnAnvil>>
  let url: string
  let chain: PublicClient
  let client: Awaited<ReturnType<typeof testing.deployNexus>>['client']
  let manifest: Manifest
  let token: Address
  let rail: Awaited<ReturnType<typeof sdk.getRail>>
  let folder: string

  const write = (name: string, text: string) => writeFileSync(path.join(folder, name), text)
  const readRows = (name: string) =>
    readFileSync(path.join(folder, name), 'utf8')
      .trim()
      .split('\r\n')
      .map(line => line.split(','))
  const balanceOf = (account: Address) =>
    chain.readContract({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [account] })
  async function run(line: string, by = 0): Promise<string> {
    const KEY = toHex(people[by]?.getHdKey().privateKey ?? expect.fail('no key'))
    const env = {
      HOME: folder,
      KEY,
      NEXUS_KEY_ENV: 'KEY',
      NEXUS_RPC: url,
      NEXUS_MANIFEST: 'manifest.json',
      NEXUS_EVENT_CACHE: 'off',
    }
    const words = (line.match(/'[^']*'|\S+/g) ?? []).map(word => word.replaceAll("'", ''))
    const { stdout, stderr } = await nexus(words, { cwd: folder, env })
    return `${stdout}${stderr}`.replace(/\s+/g, ' ')
  }
  const cheat = (method: string, ...params: unknown[]) => chain.request({ method, params } as never) // the node's own methods
  async function passDays(days: number): Promise<void> {
    await cheat('evm_increaseTime', days * DAY)
    await cheat('evm_mine')
  }
  const open = (more: string) => run(`nvm open --seat 0 --reason Wages --yes ${more}`, SEAT)
  const decisionIn = (text: string) => (/decision:? (0x\w{64})/.exec(text)?.[1] ?? expect.fail(text)) as Hex
  const warningsOf = async (calls: readonly sdk.CallInput[]) =>
    effectLines(
      (await sdk.prepareProposeToRail(client, { manifest, calls, description: 'Try' })).effects,
    ).warnings.join(' ')

  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-treasury-'))
    // Anvil simulates calls, as public endpoints do.
    node = await spawnAnvil(['--accounts', '20', '--gas-limit', '60000000', '--port', '0'])
    url = node.url
    chain = createPublicClient({ transport: http(url, { timeout: 120_000 }), pollingInterval: 20, cacheTime: 0 })
    ;({ client, manifest, token } = await testing.deployNexus(chain, { systems: ['nvm', 'rails'] }))
    write('manifest.json', JSON.stringify(manifest))
    const terms = JSON.parse(readFileSync('examples/rails/rail.json', 'utf8'))
    const { calls } = await sdk.prepareOpenRail(client, { manifest, terms, charter: 'We bake.' })
    await testing.passDecision(client, { manifest, calls })
    rail = await sdk.getRail(client, { manifest })
    for (const to of [governanceOf(manifest).safe, rail.treasury]) {
      const data = encodeFunctionData({ abi: erc20Abi, functionName: 'transfer', args: [to, 5_000_000_000n] })
      await chain.waitForTransactionReceipt({ hash: await sendTransaction(client, { to: token, data }) })
    }
    await cheat('hardhat_setCode', vault, '0x00')
    write('wages.csv', `name,address,amount\nAna Okoth,${ana},100\nBen,${ben},200.5\n`)
  })
  after(async () => {
    rmSync(folder, { recursive: true, force: true })
    await node?.stop()
  })

  it('pay a table by one decision, and ask before they pay it again', async () => {
    const opened = await open('--table wages.csv')
    expect(opened).to.include('It pays 300.5 nxUSD in all from Safe').and.not.include('Okoth')
    const decisionId = decisionIn(opened)
    expect(await open('--table wages.csv'))
      .to.include('which is still open: 2')
      .and.include('--again')
    await testing.passDecision(client, { manifest, decisionId })
    expect([await balanceOf(ana), await balanceOf(ben)]).to.deep.equal([100_000_000n, 200_500_000n])
    expect(await open(`--to ${ana} --amount '100 nxUSD'`)).to.include('has made already this month: 1')

    expect(await run('nvm treasury --csv safe.csv'))
      .to.include('4699.5 nxUSD')
      .and.include(`paid 100 nxUSD to ${ana}, by decision ${decisionId}`)
      .and.include(`in the blocks ${manifest.deployedAtBlock} to`)
    expect(readRows('safe.csv').map(cells => cells.slice(1, 5))).to.deep.equal([
      ['amount', 'token', 'counterparty', 'decision'],
      ['5000.000000', 'nxUSD', people[0]?.address, ''],
      ['-100.000000', 'nxUSD', ana, decisionId],
      ['-200.500000', 'nxUSD', ben, decisionId],
    ])
  })

  it('show the voters what has changed since last month', async () => {
    await passDays(31)
    write('next.csv', `address,amount\n${ana},110\n${cara},50\n`)
    const { effects } = await sdk.getDecision(client, {
      manifest,
      decisionId: decisionIn(await open('--table next.csv')),
    })
    expect(effectLines(effects).changes).to.include.members([
      `${ana} gets 110 nxUSD in place of 100 nxUSD.`,
      `${cara} is new, and gets 50 nxUSD.`,
      `${ben} got 200.5 nxUSD, and is left out now.`,
    ])
    expect(await open('--repeat last'))
      .to.include('Payees with the same amount: 2')
      .and.not.include('warning')
    expect(await open('--repeat last --again'))
      .to.include('which is still open: 2')
      .and.include('Open a decision')
  })

  it('show all rows of the largest table', async () => {
    const calls = Array.from({ length: 64 }, (_, n) => ({
      contract: 'Asset',
      function: 'transfer',
      args: [toHex(0x10000 + n, { size: 20 }), 1n],
    }))
    const { effects } = await sdk.prepareProposeDecision(client, {
      manifest,
      calls,
      rationale: 'All',
      account: people[SEAT] ?? expect.fail('no seat'),
    })
    expect(effects.warnings).to.deep.equal([])
    expect(effects.changes.filter(({ kind }) => kind === 'payment')).to.have.length(64)
  })

  it('read a file of the Transaction Builder, and show its call as the proposer’s reading', async () => {
    const inputs = [
      { name: 'assets', type: 'uint256' },
      { name: 'receiver', type: 'address' },
    ]
    const transaction = {
      to: vault,
      value: '0',
      contractMethod: { name: 'deposit', inputs },
      contractInputsValues: { assets: '4', receiver: ana },
    }
    write('batch.json', JSON.stringify({ chainId: `${manifest.chainId}`, transactions: [transaction] }))
    const reading = `the proposer’s reading: deposit(assets: 4, receiver: ${ana})`
    const shown = await run(`nvm show --decision ${decisionIn(await open('--calls batch.json'))}`)
    expect(shown).to.include(reading).and.include('Nexus cannot explain call 1')
    expect(await run('rail propose --calls batch.json --description Reserve --yes')).to.include(reading)
  })

  it('pay a rail’s table from its budget, and export the movements', async () => {
    expect(await run(`rail spend --to ${ana} --amount 1 --to ${ben} --description Wages --yes`)).to.include(
      '--to is given twice',
    )
    const spend = 'rail spend --table wages.csv --description Wages --out wages.json --yes'
    expect(await run(spend)).to.include('It pays 300.5 nxUSD in all from RailTreasury')
    expect(await run(spend)).to.include('which is still open: 2')
    const proposalId = BigInt(JSON.parse(readFileSync(path.join(folder, 'wages.json'), 'utf8')).proposalId)
    await testing.passProposal(client, { manifest, proposalId })
    expect(await run('rail show --csv wages.csv')).to.include('is no export of movements')
    write('rail.csv', readFileSync(path.join(folder, 'safe.csv'), 'utf8'))
    await run('rail show --csv rail.csv')
    expect(
      readRows('rail.csv')
        .slice(2)
        .map(cells => cells.slice(1, 5)),
    ).to.deep.equal([
      ['-100.000000', 'nxUSD', ana, `proposal ${proposalId}`],
      ['-200.500000', 'nxUSD', ben, `proposal ${proposalId}`],
    ])
  })

  it('warn where the timelock pays, or keeps money', async () => {
    expect(await warningsOf([{ contract: 'Asset', function: 'transfer', args: [ana, 5n] }]))
      .to.include('pays from the rail’s timelock, and not from its treasury')
      .and.include('nexus rail spend')
    const spend = (to: Address) => [{ contract: 'RailTreasury', function: 'spend', args: [to, 5n, zeroHash] }]
    expect(await warningsOf(spend(rail.timelock))).to.include('It leaves money in the rail’s timelock')
    expect(await warningsOf(spend(ana))).to.equal('')
  })

  it('pay into an outside contract, and show what stays in the timelock', async () => {
    // The token stands in for a contract that uses its allowance: it moves all that the timelock was given.
    const action = {
      kind: 'spendAndCall',
      to: token,
      assets: 7n,
      function: 'transfer(address,uint256)',
      args: [cara, '7'],
    } as const
    const { effects } = await sdk.prepareProposeToRail(client, { manifest, action, description: 'All of it' })
    expect(effects.warnings.map(({ kind }) => kind)).not.to.include('parks')

    const call = `--to ${vault} --amount '40 nxUSD' --function '${DEPOSIT}' --args '["40000000","${rail.treasury}"]'`
    expect(await run(`rail spend ${call} --description Reserve --out vault.json --yes`))
      .to.include('pay 40 nxUSD from the budget to RailTimelock')
      .and.include('It leaves money in the rail’s timelock')
      .and.not.include('not from its treasury')
    const proposalId = BigInt(JSON.parse(readFileSync(path.join(folder, 'vault.json'), 'utf8')).proposalId)
    await testing.passProposal(client, { manifest, proposalId })
    expect(await run('rail show'))
      .to.include('holds 40 nxUSD, outside the treasury')
      .and.include('the proposer’s reading: deposit(assets: 40000000')
  })

  it('repeat no table of a rail in another token than it was paid in', async () => {
    const asset = getAddress(`0x${'dd'.repeat(20)}`)
    await cheat('hardhat_setCode', asset, await chain.getCode({ address: token }))
    const budget = { asset, assets: '5000000000', periodSeconds: 0 }
    write('budget.json', JSON.stringify([{ contract: 'RailTreasury', function: 'setBudget', args: [budget] }]))
    expect(await run('rail propose --calls budget.json --description Token --out token.json --yes')).to.include(
      'setBudget',
    )
    const proposalId = BigInt(JSON.parse(readFileSync(path.join(folder, 'token.json'), 'utf8')).proposalId)
    await testing.passProposal(client, { manifest, proposalId })
    expect(await run('rail spend --repeat last --again --description Again --dry-run')).to.include(
      `this takes the token ${token}`,
    )
  })

  it('pay a salary that a later decision stops, as the manual says', async () => {
    const { safe } = governanceOf(manifest)
    async function decide(command: string): Promise<void> {
      const printed = await run(`${command} --safe ${safe} --unsigned step.json`)
      expect(printed).to.include('step.json')
      await testing.passDecision(client, { manifest, decisionId: decisionIn(await open('--calls step.json')) })
      rmSync(path.join(folder, 'step.json'))
    }
    await decide("commons fund '1200 nxUSD' --origin Salaries")
    await decide("commons announce grant-limit '1200 nxUSD' --reason Salaries")
    await passDays(14)
    const now = Number((await chain.getBlock()).timestamp)
    const [start, end] = [10, 375].map(days => formatUtcSeconds(now + days * DAY).slice(0, 10))
    await decide(
      `commons award stream --to ${cara} --assets '1200 nxUSD' --start ${start} --end ${end} --reason Salary`,
    )
    await passDays(100)
    const [award] = await chain.getContractEvents({
      address: manifest.commons,
      abi: commonsFundAbi,
      eventName: 'AwardMade',
      fromBlock: 0n,
    })
    const id = award?.topics[1]
    await decide(`commons revoke ${id} --reason Left`)
    await passDays(300)
    await run(`commons collect ${id} --yes`)
    expect(Number(await balanceOf(cara))).to.be.within(300_000_000, 400_000_000)
  })

  it('let the NVM’s Safe become no officer, and warn a network in which it is one', async () => {
    const { safe } = governanceOf(manifest)
    const officers = { provider: cara, initiator: safe, approver: ben }
    const plan = (nvm: object | undefined, state: Partial<Manifest>) => {
      const file = { chain: { id: manifest.chainId }, admin: ana, nvm, payments: { premiums: officers } }
      const world = { file, fileName: 'network.json', client: chain, manifest: { ...manifest, ...state } }
      return planOfficers(world as unknown as World).then(
        // all that this step reads
        items => items.map(({ text }) => text).join(),
        (error: Error) => `refused: ${error.message}`,
      )
    }
    const refusal = /^refused: .*cannot be both the NVM’s Safe and an officer/s
    expect(await plan({ safe }, { governance: undefined }), 'both at once').to.match(refusal)
    expect(await plan({ safe }, { governance: undefined, officers }), 'the officer first').to.match(refusal)
    expect(await plan(undefined, {}), 'the NVM first').to.match(refusal)
    expect(await plan(undefined, { officers }))
      .to.include(describeOfficerRemedy(safe))
      .and.not.include('refused')
  })
})
