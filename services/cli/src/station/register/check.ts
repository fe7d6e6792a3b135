import { writeFile } from 'node:fs/promises'
import { checkTypedData } from '@nexus/evidence/stations/check'
import { metricNamed, parseSite, registerOf } from '@nexus/evidence/stations/register/contract'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { Command } from 'commander'
import { type Hex, keccak256, stringToBytes } from 'viem'
import { z } from 'zod'
import { withWrite } from '../../shared/act.ts'
import { act, type WriteOptions } from '../../shared/act-by-role.ts'
import { sending, withExample } from '../../shared/example.ts'
import { readJson } from '../../shared/files.ts'
import { type NetworkOptions, openNetwork, withNetwork } from '../../shared/network.ts'
import { emit } from '../../shared/output.ts'
import { type SignerOptions, signerOf, withSigner } from '../../shared/signer.ts'
import { parseAddress } from '../../shared/suite.ts'

const hex = z.templateLiteral(['0x', z.string().regex(/^[0-9a-fA-F]*$/)])
const amount = z.string().regex(/^-?\d{1,18}$/)
const checkFile = z.strictObject({
  check: z.strictObject({
    ...{ site: hex, metric: z.int(), checker: hex, testedAt: z.int() },
    ...{ expected: amount, measured: amount, tolerance: amount, details: hex },
  }),
  witness: hex,
  signature: hex,
})
type CheckFile = z.infer<typeof checkFile>

const amountsOf = ({ check }: CheckFile) => ({
  ...check,
  ...{ expected: BigInt(check.expected), measured: BigInt(check.measured), tolerance: BigInt(check.tolerance) },
})

interface SignOptions extends NetworkOptions, SignerOptions {
  file: string
  checker: string
  metric: string
  expected: string
  measured: string
  tolerance: string
  at: string
  report: string
}

export const signCheck = (): Command =>
  withExample(
    withSigner(withNetwork(new Command('sign-check')))
      .description(
        'As the witness, sign the test of a sensor, such as 10 mm of water poured into a rain gauge. Writes a file for the checker; nothing is sent.',
      )
      .argument('<site>', 'ID of the site')
      .requiredOption('--expected <amount>', 'The known amount, in the unit of the metric')
      .requiredOption('--measured <amount>', 'What the sensor measured')
      .requiredOption('--tolerance <amount>', 'The largest difference that passes')
      .requiredOption('--at <time>', 'When the test was made (UTC), at most a week ago')
      .requiredOption('--checker <address>', 'Account of the person who made the test with you and records it')
      .requiredOption('--report <text>', 'What you saw and did; only its hash goes on chain')
      .option('--metric <name>', 'What the sensor measures', 'rain')
      .option('--file <file>', 'File to write', 'check.json')
      .action(sign),
    `station sign-check $SITE --expected 10 --measured 4.2 --tolerance 0.5 --at 2027-01-10T09:30:00Z --checker $CHECKER --report "Leaves in the funnel" ${sending}`,
  )

async function sign(site: string, options: SignOptions): Promise<void> {
  const network = await openNetwork(options)
  const { address } = registerOf(network)
  const account = await signerOf(options)
  const check = {
    ...{ site: parseSite(site), metric: metricNamed(options.metric).code, checker: parseAddress(options.checker) },
    testedAt: parseUtcSeconds(options.at),
    ...scaled(options),
    details: keccak256(stringToBytes(options.report)),
  }
  const unsigned: CheckFile = { check, witness: account.address, signature: '0x' }
  const signature = await account.signTypedData(checkTypedData(network.manifest.chainId, address, amountsOf(unsigned)))
  await writeFile(options.file, `${JSON.stringify({ ...unsigned, signature }, null, 2)}\n`)
  emit(false, null, () => `Signed. ${options.checker} can record it: nexus station check ${options.file}`)
}

/** The contract compares whole numbers: all three get as many digits as the longest has. */
function scaled({ expected, measured, tolerance }: SignOptions) {
  const decimals = Math.max(...[expected, measured, tolerance].map(text => text.split('.')[1]?.length ?? 0))
  const units = (name: string, text: string) => {
    if (!/^-?\d{1,9}(\.\d{1,6})?$/.test(text))
      throw inputError('usage', `invalid --${name} "${text}": expected a number such as 10 or 4.2`)
    const [whole = '', fraction = ''] = text.split('.')
    return `${BigInt(whole + fraction.padEnd(decimals, '0'))}`
  }
  return {
    expected: units('expected', expected),
    measured: units('measured', measured),
    tolerance: units('tolerance', tolerance),
  }
}

export const check = (): Command =>
  withExample(
    withWrite(new Command('check'))
      .description(
        'As the checker, record a test that the witness has signed. If the sensor failed, its readings since the last passed test are in doubt.',
      )
      .argument('[file]', 'File of nexus station sign-check', 'check.json')
      .action((file: string, options: WriteOptions) => act(options, async () => recordOf(file, await readCheck(file)))),
    `station check check.json ${sending}`,
  )

async function readCheck(file: string): Promise<CheckFile> {
  const parsed = checkFile.safeParse(await readJson(file))
  if (parsed.success) return parsed.data
  throw inputError('bad-check', `${file} is not a signed test: create it with nexus station sign-check`, { file })
}

function recordOf(file: string, signed: CheckFile) {
  const one = amountsOf(signed)
  const difference = one.measured - one.expected
  const passed = (difference < 0n ? -difference : difference) <= one.tolerance
  return {
    title: `Record the test in ${file}`,
    calls: [
      { contract: 'DeviceRegistry', function: 'recordCheck', args: [one, signed.witness, signed.signature] } as const,
    ],
    effects: { site: one.site, passed },
    only: one.checker as Hex,
    rows: [
      ['site', one.site],
      ['tested', formatUtcSeconds(one.testedAt)],
      ['witness', signed.witness],
      ['result', passed ? 'passed' : 'failed: readings since the last passed test are in doubt'],
    ] as const,
  }
}
