import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { promisify } from 'node:util'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { erc20Abi, type Hex, toHex } from 'viem'
import { type RecordsWorld, startRecords } from '../services/cli/records.ts'

const isDeep = process.env['NEXUS_DEEP'] === '1'
const MB = 1024 * 1024
const REPORT_RSS = 'data:text/javascript,process.on("exit",()=>console.error("rss",process.resourceUsage().maxRSS))'
const accountOf = (n: number) => toHex(0xabc0000000 + n, { size: 20 })

describe('the memory for a list of households', () => {
  let world: RecordsWorld
  before(async () => {
    world = await startRecords()
  })
  after(() => world?.stop())

  /** @returns the peak resident memory of each command, in bytes */
  async function measure(households: number, nodeOptions: readonly string[] = []) {
    async function run(...args: string[]) {
      const command = ['services/cli/src/main.ts', 'distribution', ...args, ...world.on, '--json']
      const env = { ...process.env, THE_KEY: accounts.keeper.privateKey }
      const all = [...nodeOptions, '--import', REPORT_RSS, ...command]
      const { stdout, stderr } = await promisify(execFile)(process.execPath, all, { env })
      return { json: JSON.parse(stdout), bytes: 1024 * Number(/rss (\d+)/.exec(stderr)?.[1]) }
    }
    const [table, list] = [world.file(`${households}.csv`), world.file(`${households}.json`)]
    // As `nexus fiat import --accounts` writes it: households that are paid by bank take the most memory.
    const officers = `${accounts.governor.address},${accounts.sponsor.address}`
    const row = (n: number) => `${accountOf(n)},${(n % 7) + 1},${toHex(n, { size: 32 })},${officers}\n`
    const rows = Array.from({ length: households }, (_, n) => row(n))
    writeFileSync(table, `account,weight,recipient id,initiator,approver\n${rows.join('')}`)
    const made = await run('create', '--input', table, '--claims-end', '2099-01-01', '--out', list)
    const { asset, holder, weight } = made.json as { asset: Hex; holder: Hex; weight: string } // as the command prints it
    const mint = { address: asset, abi: testStablecoinAbi, functionName: 'mint' } as const
    await world.rpc.send(accounts.deployer, { ...mint, args: [holder, 1_000n * BigInt(weight)] })

    const planned = await run('claim', '--list', list, '--dry-run')
    expect(planned.json.effects).to.include({ households, transactions: 2 + Math.ceil(households / 50) })
    const last = accountOf(households - 1)
    const paid = await run('claim', '--list', list, '--account', last, '--key-env', 'THE_KEY', '--yes')
    const balance = { address: asset, abi: erc20Abi, functionName: 'balanceOf', args: [last] } as const
    expect(await world.rpc.client.readContract(balance)).to.equal(1_000n * BigInt(((households - 1) % 7) + 1))
    return { create: made.bytes, 'claim --dry-run': planned.bytes, 'claim --account': paid.bytes }
  }

  it('grows by less than 600 bytes a household', async () => {
    const smallHeap = ['--max-semi-space-size=2'] // otherwise the growth of the young heap hides that of the list
    const small = new Map(Object.entries(await measure(1_000, smallHeap)))
    for (const [command, bytes] of Object.entries(await measure(101_000, smallHeap)))
      expect((bytes - (small.get(command) ?? 0)) / 100_000, command).to.be.below(600)
  })

  if (isDeep)
    it('is within 512 MB for a million', async () => {
      const peaks = Object.entries(await measure(1_000_000))
      console.log(peaks.map(([command, bytes]) => `${command}: ${Math.ceil(bytes / MB)} MB`).join('\n'))
      for (const [command, bytes] of peaks) expect(bytes / MB, command).to.be.below(512)
    }).timeout(3_600_000)
})
