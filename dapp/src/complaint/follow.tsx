import type { Hex } from 'viem'
import { Account } from '../ui/account.tsx'
import { Card, Page, Split } from '../ui/layout.tsx'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Share } from '../ui/share.tsx'
import { Timeline } from '../ui/timeline.tsx'
import * as formats from '../words/formats.ts'
import { Money } from './money.tsx'
import { type Complaint, readComplaint } from './read.ts'
import { hashOf, unpackSealed } from './sealed.ts'
import { standing } from './standing.ts'
import { Steps } from './steps.tsx'
import { useComplaintWords } from './words.ts'

/** The state of a complaint, who has to act until when, and what each side can do. */
export function Follow({ id, query }: { id: string; query: string }) {
  const words = useComplaintWords()
  const { say, locale } = words
  const { data: complaint, again: changed, pending } = useLive(`complaint ${id}`, suite => readComplaint(suite, id))
  if (!complaint) return pending
  const given = new URLSearchParams(query)
  const { view, asset, claimHash, answerHash } = complaint
  const { title, lead } = standing(words, complaint)
  const name = say('case.title', { id: `${view.caseId}` })
  const cover = view.subject?.kind === 'policy' ? `${BigInt(view.subject.id)}` : null
  const about = cover ? (
    <a href={`#/cover/${cover}`}>{say('case.about-cover', { cover: formats.short(cover) })}</a>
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
            [say('case.against'), <Account key="respondent" address={view.respondent} />],
          ]}
        />
      </Card>
      <Card title={say('case.history')}>
        <History complaint={complaint} />
      </Card>
    </>
  )
  return (
    <Page eyebrow={name} title={title} lead={lead} actions={<Share title={`${name}: ${title}`} />}>
      <Split aside={aside}>
        <Card>
          <Money complaint={complaint} changed={changed} />
          <Steps complaint={complaint} given={given} changed={changed} />
        </Card>
        <Card title={say('case.words')}>
          <Words packed={given.get('claim')} hash={claimHash} />
        </Card>
        {answerHash && (
          <Card title={say('case.answer')}>
            <Words packed={given.get('answer')} hash={answerHash} />
          </Card>
        )}
      </Split>
    </Page>
  )
}

/** Words from the link, if they are those whose hash is on the chain. */
function Words({ packed, hash }: { packed: string | null; hash: Hex }) {
  const { say } = useComplaintWords()
  if (packed === null) return <p>{say('case.no-words')}</p>
  const sealed = unpackSealed(packed)
  if (!sealed || hashOf(sealed) !== hash) return <p role="alert">{say('case.not-genuine')}</p>
  return (
    <>
      <blockquote dir="auto">{sealed.text}</blockquote>
      <p className="source">✓ {say('case.genuine')}</p>
    </>
  )
}

/** The events that people want to see in the history. */
const told = [
  'CaseOpened',
  'CaseAnswered',
  'ExhibitFiled',
  'PanelDrawn',
  'PanelRuled',
  'CaseAppealed',
  'CaseSettled',
  'CaseClosed',
  'Apologised',
] as const

function History({ complaint: { view } }: { complaint: Complaint }) {
  const { say, locale } = useComplaintWords()
  const events = view.timeline.flatMap(({ at, event }) =>
    told.filter(name => name === event).map(name => ({ at, name })),
  )
  return (
    <Timeline
      steps={events.map(({ at, name }) => ({
        title: say(`event.${name}`),
        time: formats.day(locale, at),
        state: 'done',
      }))}
    />
  )
}
