import { caseHistory } from '@nexus/governance/grievance/history'
import { type Address, isAddressEqual } from 'viem'
import { History } from '../actions/history.tsx'
import { Card, Page, Split } from '../ui/layout.tsx'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Share } from '../ui/share.tsx'
import { Who } from '../ui/who.tsx'
import { useOwnAccount } from '../wallet/account.ts'
import * as formats from '../words/formats.ts'
import { Arbiter, findSeat, Panel } from './arbiters.tsx'
import { useCaseWords, WordsCard } from './case-words.tsx'
import './complaint.css'
import { CoverLink } from './cover-link.tsx'
import { complaintLink, urlOf } from './draft.ts'
import { HandOver } from './hand-over.tsx'
import { Money } from './money.tsx'
import { type ComplaintInFull, readComplaintInFull } from './read.ts'
import { Settle } from './settle.tsx'
import { standing } from './standing.ts'
import { Steps } from './steps.tsx'
import { useComplaintWords } from './words.ts'

/** The state of a complaint, who has to act until when, and what each side can do. */
export function Follow({ id, query }: { id: string; query: string }) {
  const { data, again, pending } = useLive(`complaint ${id}`, suite => readComplaintInFull(suite, id))
  return data ? <Complaint complaint={data} given={new URLSearchParams(query)} changed={again} /> : pending
}

interface ComplaintProps {
  complaint: ComplaintInFull
  given: URLSearchParams
  changed(): void
}

function Complaint({ complaint, given, changed }: ComplaintProps) {
  const words = useComplaintWords()
  const { say, locale } = words
  const account = useOwnAccount()
  const { view, asset, isDue } = complaint
  const { caseId, state, complainant, filer, respondent } = view
  const claim = useCaseWords(complaint.claimHash, given.get('claim'))
  const answer = useCaseWords(complaint.answerHash, given.get('answer'))
  const { title, lead } = standing(words, complaint)
  const name = say('case.title', { id: `${caseId}` })
  const is = (party: Address) => account !== null && isAddressEqual(account, party)
  const isComplaining = is(filer) || is(complainant)
  const needsWords = isComplaining || is(respondent) || findSeat(complaint, account) !== undefined
  const askable = (author: Address) => (needsWords && state !== 'closed' && !is(author) ? author : null)
  const own = isComplaining ? claim : is(respondent) ? answer : null
  const about =
    view.subject?.kind === 'policy' ? (
      <CoverLink id={BigInt(view.subject.id)} />
    ) : (
      <code>{view.subject ? `${view.subject.kind} ${formats.short(view.subject.id)}` : '–'}</code>
    )
  const aside = (
    <>
      <Card>
        <Facts
          rows={[
            [say('case.asks'), formats.amount(locale, view.claimedAssets, asset)],
            [say('case.about'), about],
            [say('case.against'), <Who isFull key="respondent" address={respondent} />],
          ]}
        />
        <p>
          <a href={complaintLink('arbiters', {})}>{say('register.link')}</a>
        </p>
      </Card>
      <Panel complaint={complaint} />
      <History entries={caseHistory(view, asset, complaint.money?.transfers ?? [])} />
    </>
  )
  const share = <Share title={`${name}: ${title}`} url={urlOf(complaintLink(caseId, {}))} /> // without the words
  return (
    <Page eyebrow={name} title={title} lead={lead} actions={share}>
      <Split aside={aside}>
        <Card className="complaint-steps">
          <Money complaint={complaint} changed={changed} />
          <Arbiter
            complaint={complaint}
            account={account}
            lacksWords={[claim, answer].some(one => one && !one.sealed)}
            changed={changed}
          />
          {account && own && !isDue && (
            <HandOver
              complaint={complaint}
              account={account}
              part={isComplaining ? 'claim' : 'answer'}
              sealed={own.sealed}
            />
          )}
          {(state === 'answering' || state === 'mediating') && !isDue && (
            <Settle complaint={complaint} account={account} packed={given.get('offer')} changed={changed} />
          )}
          <Steps complaint={complaint} account={account} changed={changed} />
        </Card>
        {claim && <WordsCard title={say('case.words')} caseId={caseId} words={claim} author={askable(filer)} />}
        {answer && <WordsCard title={say('case.answer')} caseId={caseId} words={answer} author={askable(respondent)} />}
      </Split>
    </Page>
  )
}
