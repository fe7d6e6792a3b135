import type { Assessment } from '@nexus/governance/assessment'
import { printable } from '@nexus/kit/printable'
import { useRailWords } from '../rail/words.ts'
import { readDocument } from '../round/dossier.ts'
import { Loading } from '../ui/loading.tsx'
import { useRead } from '../ui/read.ts'
import { printableLines } from '../ui/untrusted.ts'

/** Who could be harmed: seats read it before they vote, and only as it was when the decision was made. */
export function AssessmentView({ assessment: { url, hash } }: { assessment: Assessment }) {
  const { say } = useRailWords()
  const { data: text } = useRead(`assessment ${hash}`, () => readDocument(url, hash))
  return (
    <section>
      <h2>{say('decision.assessment')}</h2>
      {text === undefined && <Loading />}
      {text === null && <p role="alert">{say('decision.assessment-gone')}</p>}
      {text && <pre dir="auto">{printableLines(text)}</pre>}
      <a href={url} rel="noreferrer">
        {printable(url)}
      </a>
    </section>
  )
}
