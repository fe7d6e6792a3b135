/** Three rails and their region follow docs/how-to/regional-index.md, on a network with real operators and a keeper. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { easAbi } from '@nexus/chain/eas'
import { expect } from 'chai'
import { type Address, createPublicClient, erc20Abi, http } from 'viem'
import { auditJson } from '../services/payout/reconstruct/auditor.ts'
import { openReader, type Reader } from './guide/reader.ts'
import { startWarmCommand } from './guide/warm.ts'

const PAGE = 'docs/how-to/regional-index.md'

describe('a regional drought index', () => {
  const kept = process.env['NEXUS_GUIDE_DIR']
  let reader: Reader
  let command: ReturnType<typeof startWarmCommand>

  before(async () => {
    const folder = kept ? path.resolve(kept) : mkdtempSync(path.join(tmpdir(), 'nexus-region-'))
    mkdirSync(folder, { recursive: true })
    command = startWarmCommand()
    reader = await openReader(folder, command.env)
    await reader.resume()
  })
  after(async () => {
    await reader?.close()
    await command?.stop()
    if (reader && !kept) rmSync(reader.folder, { recursive: true, force: true })
  })

  const follow = (section: string) => reader.follow(`${PAGE}#${section}`)
  const echo = (name: string) => reader.type(`echo $${name}`).stdout.trim()
  // Commands block this process, so it would not notice that an idle connection has closed.
  const openClient = () =>
    createPublicClient({ transport: http(echo('NEXUS_RPC'), { fetchOptions: { headers: { connection: 'close' } } }) })

  it('has three rails publish their rain', async () => {
    await follow('Start a network')
    await follow("Publish each rail's rain")
    // March has 10 days of twice the year's step, and 11 of once. The north's step is 3 mm in 2007, and 4 mm in 2008.
    expect(reader.read('north/feeds/rain.csv')).to.include('\n2007-03,93.00\n').and.include('\n2008-03,124.00\n')
  })

  it('sells nothing before its members have joined', async () => {
    await follow('Open the fund')
    const { status, stdout } = reader.type('nexus pool buy drought --offer 0 --amount "1200 nxUSD" --yes')
    expect(stdout).to.include('a rail has not joined its index')
    expect(status).to.equal(2)
    expect(reader.read('applied.txt')).to.include('once every member has joined its index, the clerk applies again')
    expect(reader.read('region/proposals/1.json')).to.include('endorse the pool').and.not.include('put 5000 nxUSD')
  })

  it('pays what is certain with one member silent, although another has left since the sale', async () => {
    await follow('Join')
    await follow('Leave')
    await follow('Get paid')
    const manifest = JSON.parse(reader.read('manifest.json'))
    const client = openClient()
    const left = await client.getContractEvents({
      address: manifest.funding.attestations,
      abi: easAbi,
      eventName: 'Revoked',
      fromBlock: 0n,
    })
    expect(left).to.have.length(1)
    const { timestamp } = await client.getBlock({ blockNumber: left[0]?.blockNumber })
    expect(Number(timestamp)).to.be.below(Date.parse('2027-03-01') / 1_000)
    const paid = await client.getContractEvents({
      address: echo('TOKEN') as Address,
      abi: erc20Abi,
      eventName: 'Transfer',
      args: { from: manifest.contracts.CoverPools, to: echo('ANA') as Address },
      fromBlock: 0n,
    })
    // 40 + 35 are certain, and (75 - 50) / (100 - 50) of 1,200 is 600.
    expect(paid.map(({ args }) => args.value)).to.deep.equal([600_000_000n])
  })

  it('lets a stranger derive the payout with the standalone auditor', async () => {
    const { contracts, publicStores } = JSON.parse(reader.read('manifest.json'))
    const [settled] = await openClient().getContractEvents({
      address: contracts.CoverPools,
      abi: coverPoolsAbi,
      eventName: 'CoverClosed',
      fromBlock: 0n,
    })
    const audited = await auditJson(`${settled?.transactionHash}`, echo('NEXUS_RPC'), publicStores[0])
    expect(audited.status, JSON.stringify(audited)).to.equal(0)
    expect(JSON.stringify(audited)).to.include('hills_rain')
  })
})
