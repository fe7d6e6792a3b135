import { mostAssets } from '@nexus/cover/terms/most'
import { bindableTerms, type TermsDocument, termsHash } from '@nexus/cover/terms/terms'
import { formatUtcSeconds } from '@nexus/kit/time'
import { emit, type Row, rows } from '../../shared/output.ts'
import { suiteAbi } from '../../shared/suite.ts'
import { readTermsFile } from '../../shared/terms-file.ts'
import { transact, type WriteOptions } from '../../shared/transact.ts'
import { planTerms } from './actions.ts'

export const policySettings = { keyFirst: true, abi: suiteAbi, revertIsInputError: true } as const

/** Checks terms, and publishes them if a chain is named. */
export async function runTerms(options: WriteOptions & { terms: string }): Promise<void> {
  const document = await readTermsFile(options.terms)
  if (options.rpc) return transact(options, deps => planTerms(deps, document), policySettings)
  const summary = termsSummary(document)
  emit(options.json === true, summary, () =>
    rows(
      'Insurance terms, amounts in base units',
      Object.entries(summary).map(
        ([name, value]): Row => [
          termsLabels[name as keyof typeof summary], // its keys are those of the summary
          `${value ?? (name === 'termsHash' ? 'none until the terms are complete' : 'missing: needed to publish the terms')}`,
        ],
      ),
    ),
  )
}

const termsLabels: Readonly<Record<keyof ReturnType<typeof termsSummary>, string>> = {
  termsHash: 'terms hash',
  formulaId: 'payout formula',
  feedId: 'feed',
  asset: 'token',
  coverAssets: 'cover',
  mostAssets: 'max payout',
  from: 'window start',
  to: 'window end',
  minEql: 'minimum evidence level (EQL)',
  evidence: 'evidence',
  readings: 'readings',
  waitingSeconds: 'waiting period, in seconds',
  reportingDeadline: 'deadline for evidence',
}

/** The terms in words, without a chain. Their hash exists only when nothing a policy needs is left open. */
function termsSummary(document: TermsDocument) {
  const { terms: t, formula } = document
  const complete = t.asset !== null && t.reportingDeadline !== null && t.coverAssets > 0n
  return {
    termsHash: complete ? termsHash(bindableTerms(document)) : null,
    formulaId: t.formulaId,
    feedId: t.feedId,
    asset: t.asset,
    coverAssets: `${t.coverAssets}`,
    mostAssets: `${mostAssets(formula, t.coverAssets)}`,
    from: formatUtcSeconds(t.from),
    to: formatUtcSeconds(t.to),
    minEql: t.minEql,
    evidence: t.evidence,
    readings: t.readings,
    waitingSeconds: t.waitingSeconds,
    reportingDeadline: t.reportingDeadline === null ? null : formatUtcSeconds(t.reportingDeadline),
  }
}
