import { statSync } from 'node:fs'
import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { Refusal } from '@nexus/kit/refusal'
import { attempt, countStates } from '@nexus/payments/store/ledger'
import { adviceIn, FILE_REJECTED, isFileRejected } from '@nexus/payments/transfers/replies/reasons'
import { sizeOf } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import { commandText } from '../shared/remedies.ts'
import { count, lines, reasonLines, statesText, type TrialOptions, withLedgerOf } from './shared.ts'

/** Of many files, the message must say which is wrong. */
function naming<T>(work: () => T): T {
  try {
    return work()
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    throw inputError(
      error.code,
      `${error.details['file']}: ${commandText(error)}. Nothing was changed`,
      error.details,
      error,
    )
  }
}

/** Takes over answers of banks and providers, and decisions: all of them, or none if one cannot be read. They can be about payments of several imports. */
export async function readBankFiles(
  files: readonly string[],
  options: TrialOptions & { encoding?: string },
): Promise<void> {
  for (const file of files) await sizeOf(file)
  // Only this command needs the XML parser.
  const { readAnswerFiles } = await import('@nexus/payments/transfers/replies/answer-files')
  const { chunksOf } = await import('@nexus/payments/formats/iso20022/xml')
  const answers = files.map(name => ({
    name,
    encoding: options.encoding,
    chunks: () => chunksOf(name),
    savedAt: statSync(name).mtimeMs,
  }))
  const { read, imports, advice, rejected } = withLedgerOf(options, store =>
    attempt(store, options.dryRun === true, () => {
      const read = naming(() => readAnswerFiles(store, answers)).map((one, n) => ({ file: files[n] ?? '', ...one }))
      const numbers = [...new Set(read.flatMap(({ imports }) => imports))]
      return {
        read,
        imports: numbers.map(number => ({ number, states: countStates(store, number) })),
        rejected: numbers.filter(number => isFileRejected(store, number)),
        advice: new Map(numbers.map(number => [number, adviceIn(store, number)])),
      }
    }),
  )
  emit(options.json === true, { files: read, imports, dryRun: options.dryRun === true }, () =>
    lines(
      ...read.flatMap(({ file, changed, known, others, problems, problemCount }) => [
        [
          `${path.basename(file)}: ${count(changed, 'new answer')}`,
          ...(known > 0 ? [`${known.toLocaleString('en')} known before`] : []),
          ...(others > 0 ? [`${count(others, 'other entry', 'other entries')} of the account`] : []),
        ].join(', '),
        ...problems.map(problem => `  ${problem}`),
        problemCount > problems.length && `  and ${problemCount - problems.length} more`,
      ]),
      ...imports.flatMap(({ number, states }) => [
        `Import ${number}: ${statesText(states)}`,
        ...reasonLines(advice.get(number) ?? []),
      ]),
      ...rejected.map(number => `Import ${number}: ${FILE_REJECTED}`),
      imports.some(({ number, states }) => !advice.get(number) && (states.refused ?? 0) > 0) &&
        'Next: correct the accounts of those refused in the spreadsheet, and import it again. Add --retry if an account was right',
      options.dryRun === true && 'Nothing was written',
    ),
  )
}
