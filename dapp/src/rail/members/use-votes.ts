import type { Rail } from '@nexus/governance/contracts'
import { readVoteDecimals } from '@nexus/governance/rail/roster'
import { useSuite } from '../../chain/suite.tsx'
import { useRead } from '../../ui/read.ts'
import * as formats from '../../words/formats.ts'
import { useWords } from '../../words/words.tsx'

/** Formats votes as people count them: a member has one. */
export function useVotesText(rail: Pick<Rail, 'votes' | 'membership'>): (votes: bigint) => string {
  const suite = useSuite()
  const { locale } = useWords()
  const { data: decimals } = useRead(`decimals of ${rail.votes}`, () => readVoteDecimals(suite, rail))
  return votes => (decimals === undefined ? '…' : formats.scaled(locale, votes, decimals))
}
