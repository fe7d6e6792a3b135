import { ExitCode, inputError } from '@nexus/kit/errors'
import { openScreening } from '@nexus/payments/people/sanctions/screening'
import { decidePayee, screenPayees } from '@nexus/payments/transfers/screening/screen-payees'
import { hitLines, readDecision, type ScreenOptions } from '../pay/screen.ts'
import { count, lines, now } from '../pay/shared.ts'
import { emit } from '../shared/output.ts'
import { openRegister, type VaultOptions, withChecksLedger } from './shared.ts'

/** Screens the people in the vault, or records the answer to a hit. */
export async function screenVault(
  options: ScreenOptions & VaultOptions & { ledger?: string; json?: true },
): Promise<void> {
  const vault = await openRegister(options)
  const answer = readDecision(options)
  if (answer) {
    const [person, { decision }] = answer
    await withChecksLedger(options, store => decidePayee(vault, ...answer, store))
    return emit(options.json === true, { person, decision }, () => lines(`${person}: ${decision}`))
  }
  if (options.service === undefined) throw inputError('usage', 'give --service, --clear or --confirm')
  const screening = openScreening(options.service)
  const found = await withChecksLedger(options, store => screenPayees(vault, screening, now(), store)).finally(() =>
    screening.close(),
  )
  const { clear, hits, unknown, problems } = found
  emit(options.json === true, found, () =>
    lines(
      `${clear} clear, ${count(hits.length, 'hit')}${unknown > 0 ? `, ${unknown} without a clear answer` : ''}`,
      ...problems,
      ...hits.flatMap(hitLines),
      hits.some(({ decision }) => decision === null) &&
        'Next: nexus fiat screen --clear ID --reason TEXT --by NAME, or --confirm ID',
    ),
  )
  if (unknown > 0) process.exitCode = ExitCode.tryAgain
}
