/**
 * Measures how the commands of `nexus pay` bear a long list and a long history, in processor time.
 * `node scripts/bench/ledger.ts [--beside CHECKOUT]` also pays the long list with another installed checkout, whose files must be equal.
 */
import { deepStrictEqual } from 'node:assert'
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { writeList } from './payments.ts'
import { describeUsage, inTemporaryFolder, sumUsage, type Usage, usageOf } from './usage.ts'

const LONG_LIST = 60_000
const HISTORY = 100_000
const SHORT_LIST = 20
const APPROVALS = 5

/** The steps of a payout with an encrypted ledger of its own in this folder. */
function stepsIn(folder: string, name: string, root = '.') {
  const at = (file: string) => path.join(folder, `${name}-${file}`)
  const run = (...args: string[]): Usage => {
    const settings = { NEXUS_LEDGER_KEY_FILE: at('key') }
    return usageOf(
      [path.join(root, 'services/cli/src/main.ts'), 'pay', ...args, '--ledger', at('ledger')],
      folder,
      settings,
    )
  }
  let number = 0
  return {
    add(people: number): Usage {
      writeList(at('list.csv'), people)
      return run(
        'import',
        at('list.csv'),
        '--provider',
        'mobile-money',
        '--by',
        'officer',
        '--purpose',
        `Month ${++number}`,
      )
    },
    approve: () => run('approve', `${number}`, '--by', 'manager'),
    send: () => run('send', `${number}`, '--out', at('files')),
    readFiles: () =>
      readdirSync(at('files'))
        .filter(file => file.endsWith('.csv'))
        .sort()
        .map(file => [file, readFileSync(path.join(at('files'), file), 'utf8')]),
  }
}

const payList = (steps: ReturnType<typeof stepsIn>, people: number): Usage =>
  sumUsage([steps.add(people), steps.approve(), steps.send()])

const measureLongList = (root?: string) =>
  inTemporaryFolder(async folder => {
    payList(stepsIn(folder, 'first', root), 1) // fills the cache of compiled modules
    const steps = stepsIn(folder, 'long', root)
    return { usage: payList(steps, LONG_LIST), files: steps.readFiles() }
  })

/** The median approval of people who were all paid before, and that of the first list of a new ledger. */
const measureApprovals = () =>
  inTemporaryFolder(async folder => {
    const old = stepsIn(folder, 'old')
    payList(old, HISTORY)
    const rounds = Array.from({ length: APPROVALS }, (_, n) =>
      [old, stepsIn(folder, `new-${n}`)].map(steps => {
        steps.add(SHORT_LIST)
        return steps.approve().cpuMs
      }),
    )
    const median = (place: number) =>
      rounds.map(ms => ms[place] ?? 0).sort((a, b) => a - b)[Math.floor(APPROVALS / 2)] ?? 0
    return { oldMs: median(0), newMs: median(1) }
  })

export async function measureLedger(beside?: string): Promise<[what: string, figure: string][]> {
  const own = await measureLongList()
  const other = beside === undefined ? undefined : await measureLongList(beside)
  if (other) deepStrictEqual(own.files, other.files)
  const ratio = other ? `; ${(own.usage.cpuMs / other.usage.cpuMs).toFixed(2)} times the CPU of ${beside}` : ''
  const { oldMs, newMs } = await measureApprovals()
  return [
    [`The same for ${LONG_LIST.toLocaleString('en')} payments`, describeUsage(own.usage) + ratio],
    [
      `Approve ${SHORT_LIST} people after ${HISTORY.toLocaleString('en')} payments`,
      `${(oldMs / 1_000).toFixed(2)} s of CPU; ${(oldMs / newMs).toFixed(2)} times that in a new ledger`,
    ],
  ]
}

if (import.meta.main) {
  const { beside } = parseArgs({ options: { beside: { type: 'string' } } }).values
  for (const row of await measureLedger(beside)) console.log(row.join(': '))
}
