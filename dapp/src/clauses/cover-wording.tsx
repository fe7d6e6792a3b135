import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { readCoverWording } from '@nexus/cover/wording/cover'
import { useState } from 'react'
import { useSuite } from '../chain/suite.tsx'
import { Card } from '../ui/layout.tsx'
import { useRead } from '../ui/read.ts'
import { Clauses } from './clauses.tsx'
import { useClauseWords } from './words.ts'

export function CoverWording({ offer }: { offer: OfferDescription }) {
  const suite = useSuite()
  const { say } = useClauseWords()
  const [hasRules, setRules] = useState(false)
  const hash = offer.untrustedDocument?.wordingHash
  // A fallback can replace the product, and with it the values.
  const read = useRead(`wording ${offer.coverId} ${hash} ${offer.parts[0].productId}`, () =>
    readCoverWording(suite, offer),
  )
  if (!hash) return null
  return (
    <Card title={say('wording.title')}>
      <Clauses read={read} hasRules={hasRules} />
      <button type="button" aria-expanded={hasRules} onClick={() => setRules(!hasRules)}>
        {say('problem.details')}
      </button>
    </Card>
  )
}
