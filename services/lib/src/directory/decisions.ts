/** The list of decisions. Their state and votes are read from the chain. */
import { withChainErrors } from '@nexus/actions/reading'
import { type Opened, viewOf } from '@nexus/governance/decisions'
import type { DecodedCall } from '@nexus/governance/decode'
import { isOpenDecision } from '@nexus/governance/nvm/effects'
import { textIn } from '@nexus/kit/published-text'
import { memoized } from './chain.ts'
import type { ListContext } from './market.ts'
import { createMatcher, mapInGroups, type Page, readPage, sortItems } from './page.ts'
import type { DecisionQuery, DecisionRow } from './types.ts'

const CALLS_PER_REQUEST = 32

const wordsOf = (calls: readonly DecodedCall[] = []): string =>
  calls.map(call => [call.contract, call.function, call.words, wordsOf(call.carries)].join(' ')).join(' ')

export async function listDecisions({ chain, source }: ListContext, query: DecisionQuery): Promise<Page<DecisionRow>> {
  const { isOpen, aepId } = query
  const live = chain.batched(CALLS_PER_REQUEST)
  const matches = createMatcher(query.search)
  const rows = memoized<DecisionRow>()
  const readRow = (opened: Opened) =>
    rows(opened.id, async () => {
      const { ballots: _, ...row } = await withChainErrors(() => viewOf(live, opened, []))
      return row
    })
  function isWanted({ id, state, class: className, calls, proposal }: DecisionRow): boolean {
    if (isOpen !== undefined && isOpenDecision(state) !== isOpen) return false
    const words = [textIn(proposal.rationaleURI, proposal.rationaleHash), className, state, wordsOf(calls)]
    return !matches || matches(words.join(' '), [id, ...proposal.citedAeps])
  }

  let items = (await source.decisions()).toReversed()
  if (aepId) items = items.filter(({ proposal }) => proposal.citedAeps.some(cited => cited === aepId.toLowerCase()))
  if (matches || isOpen !== undefined) {
    // One that cannot be read may match, so its page reports it.
    const wanted = await mapInGroups(items, one => readRow(one).then(isWanted, () => true))
    items = items.filter((_, n) => wanted[n])
  }
  return readPage(sortItems<Opened, never>(items, 'newest', query.direction, {}), query, readRow)
}
