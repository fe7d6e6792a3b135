/** Measures how the commands of `nexus pay` bear a long list and a long history. The other checkout must write the same files. */
import { deepStrictEqual } from 'node:assert'
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { writeList } from './payments.ts'
import { type BenchOptions, formatCount, type Group, measureBoth, type Row } from './row.ts'
import { describeUsage, inTemporaryFolder, sumUsage, type Usage, usageOf } from './usage.ts'

const LONG_LIST = 60_000
const LONGEST_LIST = 400_000
const HISTORY = 100_000
const SHORT_LIST = 20
const APPROVALS = 5
const SMALL_LIST = 100

/** The steps of a payout with an encrypted ledger of its own in this folder. */
function stepsIn(folder: string, name: string, root: string) {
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

async function measureList(options: BenchOptions, people: number): Promise<Omit<Row, 'what'>> {
  const pay = (checkout: string) =>
    inTemporaryFolder(async folder => {
      payList(stepsIn(folder, 'first', checkout), 1) // fills the cache of compiled modules
      const steps = stepsIn(folder, 'long', checkout)
      return { usage: payList(steps, people), files: steps.readFiles() }
    })
  const { own, other, ratio } = await measureBoth(options, pay, ({ usage }) => usage.cpuMs)
  if (other) deepStrictEqual(own.files, other.files)
  return { figure: describeUsage(own.usage), ratio }
}

export const measureLongList: Group = async options => {
  const people = options.isSmall ? SMALL_LIST : LONG_LIST
  const what = `Take ${formatCount(people)} payments from a spreadsheet to the provider's files`
  return [{ what, ...(await measureList(options, people)) }]
}

export const measureLongestList: Group = async options => {
  const people = options.isSmall ? 2 * SMALL_LIST : LONGEST_LIST
  return [{ what: `The same for ${formatCount(people)} payments`, ...(await measureList(options, people)) }]
}

/** Compares the median approval of people who were all paid before with that of the first list of a new ledger. */
export const measureApproval: Group = async options => {
  const [history, approvals] = options.isSmall ? [SMALL_LIST, 1] : [HISTORY, APPROVALS]
  const approve = (checkout: string) =>
    inTemporaryFolder(async folder => {
      const old = stepsIn(folder, 'old', checkout)
      payList(old, history)
      const rounds = Array.from({ length: approvals }, (_, n) =>
        [old, stepsIn(folder, `new-${n}`, checkout)].map(steps => {
          steps.add(SHORT_LIST)
          return steps.approve().cpuMs
        }),
      )
      const median = (place: number) =>
        rounds.map(ms => ms[place] ?? 0).sort((a, b) => a - b)[Math.floor(approvals / 2)] ?? 0
      return { oldMs: median(0), newMs: median(1) }
    })
  const { own, ratio } = await measureBoth(options, approve, ({ oldMs }) => oldMs)
  const figure = `${(own.oldMs / 1_000).toFixed(2)} s of CPU; ${(own.oldMs / own.newMs).toFixed(2)} times that in a new ledger`
  return [{ what: `Approve ${SHORT_LIST} people after ${formatCount(history)} payments`, figure, ratio }]
}
