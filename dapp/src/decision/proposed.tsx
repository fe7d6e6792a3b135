import { readOwnTwins, type Treasury } from '@nexus/governance/treasury/twins'
import { useProposeWords } from '../rail/propose/words.ts'
import { useRead } from '../ui/read.ts'
import { EffectWarnings } from './effects.tsx'

interface ProposedProps {
  /** The decision's or the proposal's. */
  id: string
  href: string
  treasury: Treasury
}

const EVERY_MS = 60_000

/** Leads to a vote that was just opened, and warns if somebody has proposed the same payments in the same moment. */
export function Proposed({ id, href, treasury }: ProposedProps) {
  const { say } = useProposeWords()
  const { data: warnings = [] } = useRead(`twins of ${href}`, () => readOwnTwins(treasury, id), EVERY_MS)
  return (
    <>
      <EffectWarnings effects={{ simulation: 'succeeds', constitution: null, changes: [], warnings }} />
      <p>
        <a href={href}>{say('confirm.done')}</a>
      </p>
    </>
  )
}
