import { ExitCode, inputError } from '@nexus/kit/errors'
import { smsLanguages } from '@nexus/kit/sms-languages'
import { findBatch } from '@nexus/payments/store/batches'
import { countTexts, previewTexts, textPaid } from '@nexus/payments/transfers/paid-texts'
import { httpGateway, readGateway } from '@nexus/runtime/notify/sms'
import { flag, type Input, optional, required } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import { trialOptions } from './fields.ts'
import { count, lines, numberOf, openLedgerOf, people } from './shared.ts'

export const textOptions = {
  gateway: required('file', 'Gateway that sends them (JSON), described in docs/reference/providers.md'),
  payer: required('name', 'Who pays, as people know it'),
  ask: required('phone', 'Phone number or place where people can ask'),
  language: optional(
    'language',
    `For people whose language is not in the spreadsheet: ${smsLanguages.join(', ')} (default: en)`,
  ),
  again: flag('Send those again that the gateway refused or did not answer'),
  ...trialOptions,
}

/** Texts those of an import who are paid. */
export async function textImport(text: string, options: Input<typeof textOptions>): Promise<void> {
  const number = numberOf(text)
  const { payer, ask, language, again, dryRun = false } = options
  const wording = { payer, ask, language }
  const gateway = readGateway(options.gateway)
  let problem: string | null = null
  const deliver = httpGateway(gateway, process.env, sentence => {
    problem = sentence
  })
  const store = openLedgerOf(options)
  try {
    if (findBatch(store, number))
      throw inputError(
        'paid-by-order',
        `import ${number} has payouts on chain: text them from the desk, or with \`nexus fiat sms\``,
        { number },
      )
    const texts = previewTexts(store, number, wording)
    const done = dryRun
      ? { ...countTexts(store, number), sentNow: 0 }
      : await textPaid(store, number, { wording, deliver, knowsCopies: gateway.knowsCopies, again })
    emit(options.json === true, { ...done, texts, problem, dryRun }, () =>
      lines(
        ...(dryRun ? texts.map(one => `  ${one.language}, ${people(one.people)}: ${one.text}`) : []),
        dryRun
          ? `${count(done.waiting, 'text')} would be sent`
          : `${count(done.sentNow, 'text')} sent now, ${done.sent.toLocaleString('en')} in all`,
        !dryRun && done.waiting > 0 && `${count(done.waiting, 'text')} waiting: repeat the command`,
        problem ?? false,
        done.failed > 0 && `${count(done.failed, 'text')} failed: the gateway refused the number`,
        done.unknown > 0 &&
          `${count(done.unknown, 'text')} without an answer. Look at the gateway: if it has not sent them, add --again`,
        done.withoutPhone > 0 && `${people(done.withoutPhone)} without a phone number in the list`,
      ),
    )
    if (!dryRun && done.waiting > 0) process.exitCode = ExitCode.tryAgain
  } finally {
    store.close()
  }
}
