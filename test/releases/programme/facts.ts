/** What the release itself said of its programme, when the recording ended. */
import { promised } from '../kept/results.ts'
import { ORDER } from './payments.ts'
import type { User } from './user.ts'

export interface Reports {
  /** The shell's variables for IDs and names, such as POOL and TREASURY. DECISION and PROPOSAL are still open. */
  ids: Record<string, string>
  /** The JSON of commands that only read, by command. Sentences and what changes with each block stand as their type. */
  reports: Record<string, unknown>
}

export interface Facts extends Reports {
  /** The rows of `nexus fiat show --out`. */
  orders: { person: string; shillings: string; state: string; orderId: string }[]
  /** How many of the second phase's payments are at each stage. */
  inFlight: Record<'owed' | 'signed' | 'escrowed' | 'queued' | 'unconfirmed', number>
  /** The counts of `nexus fiat sales`, which needs the node. */
  sales: Record<string, number>
  /** The cookie that ties the officer's login on the desk to her browser. The fifth release had no desk. */
  login?: string
}

const REPORTS = [
  'fiat show',
  'pay show',
  'pay close 2027-02 --by officer',
  'pool show $POOL --season',
  'pool show $FACILITY',
  'pool show $CITY_POOL',
  'nvm seats',
  'nvm show --decision $DECISION',
  'rail show',
  'residents show $REGISTER',
  'round show $CITY_ROUND',
  'registry show $MODEL',
  'fiat import south-typed.csv --cooperative south --template pawapay --consent form --by officer --dry-run',
]

/** Long fields that repeat others, or the files in the folder. */
const LEFT_OUT = ['pool', 'parts', 'calls', 'outlook', 'untrusted', 'untrustedDocument']

const parseReport = (json: string): unknown =>
  JSON.parse(json, (field, value) => (LEFT_OUT.includes(field) ? undefined : value))
/** Sentences and paths are not promised. */
const isPromised = (value: unknown, field: string) => field === 'name' || !/ |^\//.test(`${value}`)

/** Runs commands that only read, twice. @param between is typed between the two rounds */
export async function readReports(user: User, lines: readonly string[], between = 'nexus clock +1h'): Promise<Reports> {
  const readAll = async () => {
    const reports: Record<string, unknown> = {}
    for (const line of lines) reports[line] = parseReport(await user.type(`nexus ${line} --json 2>/dev/null`))
    return reports
  }
  const first = await readAll()
  await user.type(between)
  const second = await readAll()
  const variables = [...user.read('.shell').matchAll(/^(\w+)=([\w/-]+)$/gm)]
  return {
    ids: Object.fromEntries(variables.map(([, name, value]) => [name, value])),
    reports: Object.fromEntries(lines.map(line => [line, promised(first[line], second[line], isPromised)])),
  }
}

/** @param sales was printed before the node stopped */
export async function readFacts(user: User, sales: string): Promise<Facts> {
  const { ids, reports } = await readReports(user, REPORTS)
  const count = (stage: string): number => JSON.parse(user.read(`${stage}.json`)).run.run.count
  const owed = await user.type(`${ORDER} --out owed.json --retry --dry-run --json 2>/dev/null`)
  const rows = user.read('orders.csv').trim().split(/\r?\n/).slice(1)
  const { cookies }: { cookies: { name: string; value: string }[] } = JSON.parse(user.read('.browser-Olive.json'))
  return {
    ids,
    orders: rows.map(row => {
      const [person = '', shillings = '', , state = '', , , orderId = ''] = row.split(',')
      return { person, shillings, state, orderId }
    }),
    inFlight: {
      owed: JSON.parse(owed).orders - count('signed'),
      signed: count('signed'),
      escrowed: count('escrowed'),
      queued: count('queued'),
      unconfirmed: count('unconfirmed'),
    },
    reports,
    sales: JSON.parse(sales).sales,
    login: `nexus-pay=${cookies.find(({ name }) => name === 'nexus-pay')?.value}`,
  }
}
