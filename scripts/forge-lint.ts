/** Runs `forge lint` on the named contracts or on all, with foundry.toml. It starts the binary itself: the npm package's launcher drops the exit code. */
import { spawnSync } from 'node:child_process'
import { createRequire } from 'node:module'
import path from 'node:path'

const arch = process.arch === 'x64' ? 'amd64' : process.arch
const forge = createRequire(import.meta.url).resolve(`@foundry-rs/forge-${process.platform}-${arch}/bin/forge`)
const { status } = spawnSync(forge, ['lint', '--deny', 'warnings', ...process.argv.slice(2)], {
  cwd: path.dirname(import.meta.dirname),
  env: { ...process.env, FOUNDRY_PROFILE: 'lint-only' },
  stdio: 'inherit',
})
process.exit(status ?? 1)
