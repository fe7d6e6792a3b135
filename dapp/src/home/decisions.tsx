import { OpenDecisions } from '../decision/open-list.tsx'
import { GovernanceLinks } from '../rail/links.tsx'
import { useWords } from '../words/words.tsx'

/** Apart from the first page, because it needs the ABI of every contract that a decision can call. */
export function DecisionsPage() {
  const { say } = useWords()
  return (
    <>
      <h1>{say('home.decisions')}</h1>
      <OpenDecisions />
      <GovernanceLinks />
    </>
  )
}
