import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { expect } from 'chai'

describe('ten years of a logger, with a row every ten minutes', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-ten-years-'))
  after(() => rmSync(folder, { recursive: true, force: true }))

  it('import within 300 MB, and each day has its rain', async () => {
    const rows = Array.from({ length: 3_650 * 144 + 1 }, (_, n) => {
      const time = new Date(Date.UTC(2015, 0) + 600_000 * n).toISOString().slice(0, 19)
      return `${time},${n % 144 === 50 ? Math.floor(n / 144) % 7 : 0},${(200 + (n % 97)) / 10},${(1_200 + (n % 89)) / 100}\n`
    })
    writeFileSync(path.join(folder, 'a.csv'), `time,Rain (mm),Temperature (C),Battery (V)\n${rows.join('')}`)
    const peak = 'data:text/javascript,process.on("exit",()=>console.error("peak",process.resourceUsage().maxRSS))'
    const command = ['services/cli/src/main.ts', 'station', 'import', folder, '--device', 'a', '--dry-run', '--json']
    // Through a shell, because a child's peak would begin at that of this process.
    const args = ['-c', '"$@"; exit $?', 'sh', process.execPath, '--import', peak, ...command]
    const { stdout, stderr } = await promisify(execFile)('sh', args, { maxBuffer: 1e8 })
    const { readings, days } = JSON.parse(stdout) as { readings: number; days: { metric: string; value: string }[] }
    expect(readings).to.equal(3 * rows.length)
    const rain = days.flatMap(({ metric, value }) => (metric === 'rain' ? [value] : []))
    expect(rain).to.deep.equal(Array.from({ length: 3_650 }, (_, day) => `${day % 7}`))
    const megabytes = Math.round(Number(/peak (\d+)/.exec(stderr)?.[1]) / 1_024)
    console.log(`      ${megabytes} MB`)
    expect(megabytes).to.be.below(300)
  })
})
