import { writeFile } from 'node:fs/promises'
import { type Check, checkTypedData, isPassed } from '@nexus/evidence/stations/check'
import { registerOf } from '@nexus/evidence/stations/register/contract'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { keccak256, stringToBytes } from 'viem'
import { z } from 'zod'
import { action } from '../../shared/define.ts'
import { sending } from '../../shared/example.ts'
import { optional, required, withDefault } from '../../shared/fields.ts'
import { readJson } from '../../shared/files.ts'
import type { NamedPlan } from '../../shared/named-calls.ts'
import { openNetwork } from '../../shared/network.ts'
import { networkOptions } from '../../shared/network-options.ts'
import { emit } from '../../shared/output.ts'
import { signerOf, signerOptions } from '../../shared/signer.ts'
import { parseAddress } from '../../shared/suite.ts'
import { transaction } from '../../shared/transaction.ts'
import { metricOption, siteArgument } from './options.ts'

const hex = z.templateLiteral(['0x', z.string().regex(/^[0-9a-fA-F]*$/)])
const amount = z.string().regex(/^-?\d{1,18}$/)
const checkFile = z.strictObject({
  check: z.strictObject({
    site: hex,
    metric: z.int(),
    checker: hex,
    testedAt: z.int(),
    expected: amount,
    measured: amount,
    tolerance: amount,
    details: hex,
  }),
  witness: hex,
  signature: hex,
})

const toCheck = (written: z.infer<typeof checkFile>['check']): Check => ({
  ...written,
  expected: BigInt(written.expected),
  measured: BigInt(written.measured),
  tolerance: BigInt(written.tolerance),
})

export const signCheck = action({
  description:
    'As the witness, sign the test of a sensor, such as 10 mm of water poured into a rain gauge. Writes a file for the checker; nothing is sent.',
  example: `$SITE --expected 10 --measured 4.2 --tolerance 0.5 --at 2027-01-10T09:30:00Z --checker $CHECKER --report "Leaves in the funnel" ${sending}`,
  args: siteArgument,
  options: {
    expected: required('amount', 'The known amount, in the unit of the metric', parseDecimal),
    measured: required('amount', 'What the sensor measured', parseDecimal),
    tolerance: required('amount', 'The largest difference that passes', parseDecimal),
    at: required('time', 'When the test was made (UTC), at most a week ago', parseUtcSeconds),
    checker: required('address', 'Account of the person who made the test with you and records it', parseAddress),
    report: required('text', 'What you saw and did; only its hash goes on chain'),
    ...metricOption,
    file: withDefault(optional('file', 'File to write'), 'check.json'),
    ...networkOptions,
    ...signerOptions,
  },
  async run(input) {
    const { site, metric, checker, expected, measured, tolerance, file } = input
    const network = await openNetwork(input)
    const { address } = registerOf(network)
    const account = await signerOf(input)
    // The contract compares whole numbers, so all three get the decimals of the longest.
    const decimals = Math.max(...[expected, measured, tolerance].map(({ fraction }) => fraction.length))
    const scale = ({ whole, fraction }: Decimal) => `${BigInt(whole + fraction.padEnd(decimals, '0'))}`
    const check = {
      site,
      metric,
      checker,
      testedAt: input.at,
      expected: scale(expected),
      measured: scale(measured),
      tolerance: scale(tolerance),
      details: keccak256(stringToBytes(input.report)),
    }
    const signature = await account.signTypedData(checkTypedData(network.manifest.chainId, address, toCheck(check)))
    await writeFile(file, `${JSON.stringify({ check, witness: account.address, signature }, null, 2)}\n`)
    emit(false, null, () => `Signed. ${checker} can record it: nexus station record-check ${file}`)
  },
})

interface Decimal {
  whole: string
  fraction: string
}

function parseDecimal(text: string, name: string): Decimal {
  const [, whole, fraction = ''] = /^(-?\d{1,9})(?:\.(\d{1,6}))?$/.exec(text) ?? []
  if (whole !== undefined) return { whole, fraction }
  throw inputError('usage', `invalid ${name} "${text}": expected a number such as 10 or 4.2`)
}

export const check = transaction({
  description:
    'As the checker, record a test that the witness has signed. If the sensor failed, its readings since the last passed test are in doubt.',
  example: 'check.json',
  args: { file: withDefault(optional('file', 'File of nexus station sign-check'), 'check.json') },
  async plan({ file }): Promise<NamedPlan> {
    const parsed = checkFile.safeParse(await readJson(file))
    if (!parsed.success)
      throw inputError('bad-check', `${file} is not a signed test: create it with nexus station sign-check`, { file })
    const { witness, signature } = parsed.data
    const test = toCheck(parsed.data.check)
    const passed = isPassed(test)
    return {
      title: `Record the test in ${file}`,
      calls: [{ contract: 'DeviceRegistry', function: 'recordCheck', args: [test, witness, signature] }],
      effects: { site: test.site, passed },
      only: test.checker,
      rows: [
        ['site', test.site],
        ['tested', formatUtcSeconds(test.testedAt)],
        ['witness', witness],
        ['result', passed ? 'passed' : 'failed: readings since the last passed test are in doubt'],
      ],
    }
  },
})
