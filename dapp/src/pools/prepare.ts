import { NexusError } from '@nexus/kit/errors'
import type { Prepared } from '@nexus/lib/write'
import { planCheckedCalls } from '../wallet/checked-calls.ts'
import { Refused, refusalIn } from '../wallet/refusals/refused.ts'
import { Impossible } from '../wallet/sending.tsx'
import type { WordedCall } from '../wallet/worded-call.ts'
import { useMoneyWords } from '../words/money/texts.ts'

/** The reader's sentence for each expected failure, by the code of the SDK's error or the name of the contract's. */
type Explanations = Readonly<Record<string, (details: Record<string, unknown>) => string>>

/** The brake can come on while a form is open. */
const BRAKED = ['Brake_Paused', 'Brake_Ended', 'sales-paused', 'sales-ended']

/** An amount in the details of an error; 0 if there is none. */
export const detailAssets = (detail: unknown): bigint => (typeof detail === 'bigint' ? detail : 0n)

/**
 * The function runs a `prepare…` action of the SDK, and throws its refusals as `Impossible`, in the reader's language. Callers import the
 * action only then: it brings the ABIs of all contracts.
 */
export function usePrepare() {
  const { say } = useMoneyWords()
  return (prepare: () => Promise<Prepared>, explanations: Explanations = {}): Promise<WordedCall[]> =>
    planCheckedCalls(prepare, error => {
      if (!(error instanceof NexusError)) throw error
      const isRevert = error.code === 'would-revert'
      const cause = isRevert ? `${error.details['reason']}` : error.code
      const explain = explanations[cause]
      if (explain) throw new Impossible(explain(error.details))
      if (cause === 'plan-changed') throw new Impossible(say('send.changed'))
      if (BRAKED.includes(cause)) throw new Impossible(say('send.braked'))
      const refusal = refusalIn(error)
      if (refusal) throw new Refused(say('send.not-accepted'), refusal)
      throw isRevert || error.code === 'cover-closed' ? new Impossible(say('send.not-accepted')) : error
    })
}
