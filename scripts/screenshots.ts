/** Takes the manual's screenshots, with the tests of the guide and of the desk: `npm run screenshots`. Needs Chromium, and pngquant to keep the package small. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'

const TESTS = ['test/more/dapp/desk.test.ts', 'test/more/guide.test.ts']
/** The manual's name of each picture, and the test's. */
const PICTURES = {
  desk: 'follow-desktop',
  sell: 'sell',
  season: 'season',
  rail: 'rail',
  slashing: 'slashing',
  decision: 'decision',
  payout: 'payout',
}

const folder = mkdtempSync(path.join(tmpdir(), 'nexus-screenshots-'))
try {
  execFileSync(process.execPath, ['node_modules/mocha/bin/mocha.js', '--exit', '-R', 'dot', ...TESTS], {
    env: { ...process.env, NEXUS_SCREENSHOTS: folder },
    stdio: 'inherit',
  })
  for (const [name, taken] of Object.entries(PICTURES))
    execFileSync('pngquant', ['--force', '--output', `docs/images/${name}.png`, path.join(folder, `${taken}.png`)])
} finally {
  rmSync(folder, { recursive: true })
}
