import { useSuite } from '../chain/suite.tsx'
import { useRead } from '../ui/read.ts'
import { useWords } from '../words/words.tsx'
import type {} from './early.ts'

function useEarly(tx: string) {
  const { data } = useRead('summary', async () => (await window.nexusEarly) ?? null)
  return data?.tx === tx ? data : null
}

/** The headline that index.html showed, until the chain has answered. */
export function EarlyHeadline({ tx }: { tx: string }) {
  const early = useEarly(tx)
  return early && <div ref={place => place?.replaceChildren(early.element)} />
}

/** Says so if the chain contradicts that headline. */
export function SummaryCheck({ tx }: { tx: string }) {
  const { say } = useWords()
  const suite = useSuite()
  const early = useEarly(tx)
  const { data: isFalse } = useRead(`summary of ${early?.tx}`, async () => {
    if (!early) return false
    const { readSummary } = await import('./read.ts')
    return JSON.stringify(await readSummary(suite, early.tx)) !== JSON.stringify(early.summary)
  })
  return isFalse ? (
    <div role="alert" className="warning">
      {say('summary.false')}
    </div>
  ) : null
}
