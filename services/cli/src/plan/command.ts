import type { Command } from 'commander'
import { action, build, group } from '../shared/define.ts'
import { required } from '../shared/fields.ts'
import { checkOptions, checkPlan } from './check.ts'
import { newOptions, newPlan } from './new.ts'
import { pastOptions, showPast } from './past.ts'
import { checkPayees, payeesOptions } from './payees.ts'
import { poolOptions, writePool } from './pool.ts'
import { fund } from './results/fund.ts'
import { report } from './results/report.ts'
import { signDecision, signOptions } from './sign.ts'

const planFile = required('file', 'the plan (JSON, described in docs/how-to/early-action.md)')

const create = action({
  description:
    'Write a plan for floods of a river, or for results. From coordinates, it finds the river and compares thresholds on past forecasts',
  example: 'karnali.json',
  args: { file: required('file', 'where to write the plan') },
  options: newOptions,
  run: input => newPlan(input.file, input),
})

const check = action({
  description:
    'Read a plan back in plain words, ask its sources, and say whether its thresholds still hold in the next season (exit 3 if not, 75 if a source is unavailable). For results, it says whether each site can earn',
  example: 'karnali.json',
  args: {
    file: required('file', 'the plan (JSON, described in docs/how-to/early-action.md and docs/how-to/results.md)'),
  },
  options: checkOptions,
  run: input => checkPlan(input.file, input),
})

const past = action({
  description: 'Show how often a plan would have paid in the past, before which floods, and what false alarms cost',
  example: 'karnali.json --floods floods.csv --page past.html',
  args: { file: planFile },
  options: pastOptions,
  run: input => showPast(input.file, input),
})

const sign = action({
  description: 'Sign a decision that a plan asks for. It counts once everybody whom the plan names has signed it.',
  example: 'karnali.json --decision committee --document minutes.pdf --out decisions.json --key-env PRIVATE_KEY',
  args: { file: planFile },
  options: signOptions,
  run: input => signDecision(input.file, input),
})

const payees = action({
  description:
    'When readiness begins: check whether everybody on the lists of a plan can be paid, and whether the provider has the money (exit 3 if not). It pays nobody.',
  example: 'karnali.json --provider pawapay --connection our-connection.json --rate 129',
  args: { file: planFile },
  options: payeesOptions,
  run: input => checkPayees(input.file, input),
})

const pool = action({
  description:
    "Write a donor's pool with a cover for each phase, for `nexus pool create`, and the readings that operators make each day",
  example: 'karnali.json --year 2027 --asset nxUSD --manager 0x70997970C51812dc3A010C7d01b50e0d17dc79C8',
  args: { file: planFile },
  options: poolOptions,
  run: input => writePool(input.file, input),
})

export function command(): Command {
  return build(
    'plan',
    group('Pay by a plan: before a disaster, or for results', {
      new: create,
      check,
      past,
      sign,
      payees,
      pool,
      fund,
      report,
    }),
  )
}
