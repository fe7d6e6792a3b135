import type { RoundTerms } from '@nexus/funding/chain/terms'
import { Card } from '../ui/layout.tsx'
import { Facts } from '../ui/lists.tsx'
import { Share } from '../ui/share.tsx'
import { Who } from '../ui/who.tsx'
import * as formats from '../words/formats.ts'
import { Computed, isAsComputed } from './computed.tsx'
import type { RoundView } from './read-page.ts'
import { Reviewer } from './reviewer.tsx'
import { Run } from './run.tsx'
import { useRoundWords } from './words.ts'

/** Anybody can add to the pool, so the list names only those who added most. */
const MAX_FUNDERS = 3

/** Who pays, who accepts and who confirms. The rules and the organisers' own steps are folded away below. */
export function Organisers({ view, changed }: { view: RoundView; changed(): void }) {
  const { say } = useRoundWords()
  const { state, funders, attester, body } = view
  const { terms } = state.round
  return (
    <Card className="organisers" title={say('who.title')} side={<Share />}>
      <ul>
        {funders.slice(0, MAX_FUNDERS).map(funder => (
          <li key={funder}>
            <Who address={funder} detail={say('who.funder')} />
          </li>
        ))}
        <li>{body ? <Reviewer view={view} /> : <Who address={terms.reviewer} detail={say('who.reviewer')} />}</li>
        {attester && (
          <li>
            <Who address={attester} detail={say('who.attester')} />
          </li>
        )}
        {(['teller', 'guard'] as const).map(
          role =>
            terms.posting && (
              <li key={role}>
                <Who address={terms.posting[role]} detail={say(`who.${role}`)} />
              </li>
            ),
        )}
        {terms.metadataURI.startsWith('https://') && (
          <li>
            <a href={terms.metadataURI} rel="noreferrer">
              {say('round.about')}
            </a>
          </li>
        )}
      </ul>
      <details>
        <summary>{say('rules.title')}</summary>
        <Rules terms={terms} />
        {isAsComputed(state) && !state.round.cocm?.post.standing && <Computed state={state} />}
      </details>
      <Run view={view} changed={changed} />
    </Card>
  )
}

function Rules({ terms }: { terms: RoundTerms }) {
  const { say, locale } = useRoundWords()
  const time = (seconds: number) => formats.moment(locale, seconds)
  return (
    <Facts
      rows={[
        [say('rules.apply'), time(terms.applyUntil)],
        [say('rules.give'), `${time(terms.contributeFrom)} – ${time(terms.contributeUntil)}`],
        [say('rules.review'), time(terms.reviewUntil)],
        [say('rules.payout'), time(terms.payoutUntil)],
        [say('rules.cap'), formats.percent(locale, BigInt(terms.capBps) * 10n ** 14n)],
        ...(terms.posting
          ? [[say('rules.cocm'), formats.percent(locale, terms.postedParameter * 10n ** 14n)] as const]
          : []),
      ]}
    />
  )
}
