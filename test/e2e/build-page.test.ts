import { spawnSync } from 'node:child_process'
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readSource } from '@nexus/cli/shared/source'
import { expect } from 'chai'
import { startBuildersRun } from '../support/builders-run.ts'
import { files } from '../support/insurers-page.ts'
import { nexus } from '../support/nexus.ts'
import { until, WITHIN_MS } from '../support/process.ts'
import { readTranscript } from '../support/transcript.ts'

const page = readTranscript('demo-cover')
const blocks = (language: string) =>
  [...page.matchAll(/^```(\w+)\n([\s\S]*?)^```$/gm)].flatMap(([, name, text = '']) => (name === language ? [text] : []))
const words = (line: string) => [...line.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, word]) => quoted ?? word ?? '')
/** These send transactions, and ask first. */
const SENDS = /^nexus pool (create|deposit|buy)/

describe("a builder's own cover on the demo's network", () => {
  let folder: string
  let run: Awaited<ReturnType<typeof startBuildersRun>>

  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-build-'))
    mkdirSync(path.join(folder, '.nexus', 'last-run'), { recursive: true })
  })
  after(async () => {
    await run?.stop()
    rmSync(folder, { recursive: true, force: true })
  })

  const env: Record<string, string | undefined> = { PATH: process.env['PATH'] }
  const type = async (line: string): Promise<string> => {
    const filled = line.replace(
      /\$([A-Z_]+)/g,
      (_, key: string) => env[key] ?? expect.fail(`nothing says what $${key} is`),
    )
    const [command = '', target] = filled.split(' > ')
    const args = [...words(command).slice(1), ...(SENDS.test(line) ? ['--yes'] : [])]
    const { status, stdout, stderr } = await nexus(args, { cwd: folder, env: { ...env, HOME: folder } })
    expect(status, `${line}: ${stderr}`).to.equal(0)
    if (target) writeFileSync(path.join(folder, target), stdout)
    return stdout
  }

  /** Waits until the keeper has paid the holder so much of a cover. @returns what the audit prints then */
  const paid = (assets: number, insured: number): Promise<string> =>
    until(
      async () => {
        const audit = await type('nexus pool audit $POOL')
        return audit.includes(`${env['HOLDER']}: ${insured} nxUSD; paid ${assets} nxUSD, can collect 0`)
          ? audit
          : undefined
      },
      { what: `a payout of ${assets}`, withinMs: WITHIN_MS },
    )
  /** Waits until the page of the observatory shows the readings that begin on these days as anchored. */
  const anchored = (...days: string[]) =>
    until(
      async () => {
        const rows = (await (await fetch(run.observatoryUrl)).text()).split('<tr>')
        const isAnchored = (day: string) =>
          rows.some(row => row.includes(`>${day}T00:00:00Z<br>`) && row.includes('Anchored'))
        return days.every(isAnchored) || undefined
      },
      { what: `the readings of ${days.join(' and ')}`, withinMs: WITHIN_MS },
    )

  it('leads from a rain gauge to its payout, which is computed again', async () => {
    const [rain = '', design = ''] = [blocks('csv')[0], blocks('json')[0]]
    writeFileSync(path.join(folder, 'rain.csv'), rain)
    writeFileSync(path.join(folder, 'gauge.json'), design)
    const [start = '', ...lines] = blocks('sh').join('').trim().split('\n')
    const [, source = ''] = /^nexus up --source (\S+)$/.exec(start) ?? expect.fail(`it starts with ${start}`)
    const [name, file = ''] = source.split('=')
    const own = await readSource(`${name}=${path.join(folder, file)}`)
    for (const name of ['kisumu', 'chirps-v3']) writeFileSync(path.join(folder, `${name}.csv`), rainOf(2020, 2026))
    const others = ['kisumu', 'chirps-v3'].map(name => readSource(`${name}=${path.join(folder, name)}.csv`))
    run = await startBuildersRun(folder, Object.fromEntries([own, ...(await Promise.all(others))]))

    const answers: string[] = []
    for (const line of lines) {
      const [, who] = /^as (\w+)$/.exec(line) ?? []
      const [, added, to = ''] = /^echo (\S+) >> (\S+)$/.exec(line) ?? []
      if (line.startsWith('. ')) Object.assign(env, accountsIn(path.join(folder, line.slice(2))))
      else if (who) env['NEXUS_KEY_ENV'] = `${who}_KEY`
      else if (added) appendFileSync(path.join(folder, to), `${added}\n`)
      else if (line.startsWith('nexus pool audit')) expect(await paid(1000, 1000)).to.match(/paid in 0x[0-9a-f]{64}/)
      else answers.push(await type(line))
      if (line.startsWith('nexus pool create')) env['POOL'] = poolIn(answers.at(-1))
      if (line.startsWith('nexus clock 2027-03-03')) await anchored('2027-03-02')
    }
    expect(answers.at(-1)).to.include('every step holds')
    expect(await type('nexus clock')).to.match(/^It is 2027-03-06T/)
  })

  it('sells, measures and pays the design of the page for insurers, with an uncertainty and lost days', async () => {
    const text = files.find(({ name }) => name === 'long-rains.json')?.text ?? expect.fail('the page has a design')
    const uncertainty = { value: '±5 %', source: 'certificate of the gauge' }
    const answers = { real: 'result' } // each phase of the invented history has 115 mm, so every year pays a little
    writeFileSync(path.join(folder, 'long-rains.json'), JSON.stringify({ ...JSON.parse(text), uncertainty, answers }))
    env['NEXUS_KEY_ENV'] = 'UNDERWRITER_KEY'
    await type(
      'nexus cover pool long-rains.json --year 2028 --asset nxUSD --manager $UNDERWRITER --starts-at 2027-06-01T00:00:00Z --out phases.json',
    )
    env['POOL'] = poolIn(await type('nexus pool create phases.json --source chirps-v3=chirps-v3.csv'))
    env['NEXUS_KEY_ENV'] = 'INVESTOR_KEY'
    await type('nexus pool deposit $POOL --amount "500 nxUSD"')
    await type('nexus clock 2027-06-01T00:00:00Z')
    env['NEXUS_KEY_ENV'] = 'HOLDER_KEY'
    await type('nexus pool buy $POOL --offer 0 --amount "200 nxUSD"')

    // The gauge measures 60 mm until 15 April and loses two days, on which the satellite saw 10 mm each; then it is dry.
    const wet = (date: string) => (date >= '2028-03-01' && date <= '2028-03-12' ? '5' : '0')
    const lost = ['2028-04-01', '2028-04-02']
    writeFileSync(
      path.join(folder, 'kisumu.csv'),
      rainOf(2020, 2028, date => (lost.includes(date) ? null : wet(date))),
    )
    writeFileSync(
      path.join(folder, 'chirps-v3.csv'),
      rainOf(2020, 2028, date => (lost.includes(date) ? '10' : wet(date))),
    )
    await type('nexus clock 2028-06-02T00:00:00Z')
    await anchored('2028-03-01', '2028-04-16')
    await type('nexus clock 2028-06-05T00:00:00Z')
    // each phase has 100 USD: half of that for 80 mm, and all of it for none
    await paid(150, 200)
  })
})

const poolIn = (printed = '') => /^pool: (0x[0-9a-f]{64})$/m.exec(printed)?.[1]

/** Rain of each day of some years: 5 mm on every second day, if nobody says otherwise. Null is a day without a row. */
function rainOf(from: number, to: number, own?: (date: string) => string | null): string {
  const rows: string[] = []
  for (let ms = Date.UTC(from, 0, 1); ms < Date.UTC(to + 1, 0, 1); ms += 86_400_000) {
    const date = new Date(ms).toISOString().slice(0, 10)
    const rain = own && date.startsWith(`${to}`) ? own(date) : (ms / 86_400_000) % 2 === 0 ? '5' : '0'
    if (rain !== null) rows.push(`${date},${rain}`)
  }
  return `date,rain (mm)\n${rows.join('\n')}\n`
}

/** The shell's variables after it has read the file. */
function accountsIn(file: string): Record<string, string> {
  const { status, stdout, stderr } = spawnSync('sh', ['-c', '. "$1" && env', 'sh', file], { encoding: 'utf8', env: {} })
  expect(status, stderr).to.equal(0)
  return Object.fromEntries(stdout.split('\n').map(line => line.split(/=(.*)/s).slice(0, 2)))
}
