import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { getPool } from '@nexus/lib/actions/get-pool'
import { getPools } from '@nexus/lib/actions/get-pools'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { blocks, commands, files, rules } from '../../support/insurers-page.ts'
import { nexus } from '../../support/nexus.ts'
import { startRecords } from './records.ts'

/** Made-up rain of 42 years as GHCN-Daily gives it, the same each time. One year in seven is dry, and some days are missing. */
function madeUpRain(): string {
  let state = 21
  const random = () => {
    state = (state * 48_271) % 2_147_483_647 // Park & Miller 1988
    return state / 2_147_483_647
  }
  const rows: string[] = []
  for (let year = 1984; year <= 2025; year++) {
    const most = random() < 1 / 7 ? 40 + 80 * random() : 200 + 160 * random()
    const days = Date.UTC(year + 1, 0, 1) / 86_400_000 - Date.UTC(year, 0, 1) / 86_400_000
    for (let day = 0; day < days; day++) {
      const date = new Date(Date.UTC(year, 0, 1 + day)).toISOString().slice(0, 10)
      const tenths = random() < 0.4 ? Math.floor(random() * most) : 0
      if (random() > 0.001) rows.push(`KE000063708,${date},${tenths},",,S"`)
    }
  }
  return `STATION,DATE,PRCP,PRCP_ATTRIBUTES\n${rows.join('\n')}\n`
}

describe('the page for insurers (long)', () => {
  let folder: string
  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-insurers-'))
    await writeFile(path.join(folder, 'kisumu.csv'), madeUpRain())
    await writeFile(path.join(folder, 'ahero.csv'), madeUpRain())
    await writeFile(path.join(folder, 'kisumu-chirps.csv'), madeUpRain())
    for (const { name, text } of files) await writeFile(path.join(folder, name), text)
  })
  after(() => rm(folder, { recursive: true, force: true }))

  const answerOf = async (args: readonly string[]) => {
    const { status, stdout, stderr } = await nexus(args, { cwd: folder })
    expect(status, `${args.join(' ')}: ${stderr}`).to.equal(0)
    return stdout
  }

  it('has commands that work, and shows what they answer', async () => {
    const local = commands.filter(args => !args.includes('--rpc'))
    expect(local).to.have.length.above(4)
    const answers: string[] = []
    for (const args of local) answers.push(await answerOf(args))
    const shown = blocks('')
    expect(shown).to.have.length.above(3)
    for (const text of shown)
      expect(
        answers.filter(answer => answer.includes(text)),
        `${text}\nis none of these answers:\n\n${answers.join('\n')}`,
      ).to.have.length.above(0)
  })

  it('opens a pool from the file that it wrote, with one offer that has a part for each phase', async () => {
    const world = await startRecords({ start: '2026-12-01T00:00:00Z' })
    try {
      const { underwriter } = accounts
      await world.rpc.send(underwriter, {
        address: world.manifest.assets['nxUSD'] ?? expect.fail('no token'),
        abi: testStablecoinAbi,
        functionName: 'mint',
        args: [underwriter.address, 100_000_000n],
      })
      const values: Record<string, string> = { URL: world.chain.url, FILE: world.manifestFile }
      const env = { PATH: process.env['PATH'], KEY: underwriter.privateKey }
      const onChain = commands.filter(args => args.includes('--rpc'))
      expect(onChain.map(([, name]) => name)).to.deep.equal(['create', 'show'])
      for (const args of onChain) {
        // The operators of this chain are not running.
        const yes = args.includes('--key-env') ? ['--allow-unmeasured', '--yes'] : []
        const { status, stderr } = await nexus([...args.map(word => values[word] ?? word), ...yes], {
          cwd: folder,
          env,
        })
        expect(status, stderr).to.equal(0)
      }
      const { manifest, rpc } = world
      const poolId = (await getPools(rpc.client, { manifest })).pools[0]?.poolId ?? expect.fail('no pool')
      const { offers } = await getPool(rpc.client, { manifest, poolId })
      const starts = offers.map(({ parts }) =>
        parts.map(part => new Date(part.windowStartsAt * 1000).toISOString().slice(0, 10)),
      )
      expect(starts).to.deep.equal([['2027-03-01', '2027-04-16']])
    } finally {
      await world.stop()
    }
  })

  it('has payout rules that are read', async () => {
    expect(rules).to.have.length.above(5)
    for (const rule of rules) {
      const options = ['--season', '03-01..05-31', '--pays', rule, '--limit', '200 USD', '--json']
      await answerOf(['cover', 'backtest', 'kisumu.csv', ...options])
    }
  })
})
