import type { Hex } from 'viem'
import { useEvidenceWords } from './words.ts'

/** For the page of a payout whose evidence is void now. */
export function Voided({ aepId }: { aepId: Hex }) {
  const { say } = useEvidenceWords()
  return (
    <p role="note" className="notice tone-bad">
      <a href={`#/evidence/${aepId}`}>{say('voided-later')}</a>
    </p>
  )
}
