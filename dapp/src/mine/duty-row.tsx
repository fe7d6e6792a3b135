import type { Duty } from '@nexus/actions/duty'
import { replaceValues } from '@nexus/actions/names'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Message } from '@nexus/kit/message'
import { kindOf } from '@nexus/lib/duties/kinds'
import { Banknote, Flag, type IconNode, Inbox, Landmark, Lock, Scale, Sprout, Umbrella, Users } from 'lucide'
import type { Address, Hex } from 'viem'
import { ActionButton } from '../actions/action-form.tsx'
import { useSay } from '../actions/say.ts'
import { useSuite } from '../chain/suite.tsx'
import { findHandedOver } from '../complaint/handed-over.ts'
import { AuthorTitle } from '../decision/author-title.tsx'
import { readingValue } from '../evidence/reading-text.ts'
import { indexTitle } from '../index/phrases.ts'
import { Badge } from '../ui/badge.tsx'
import { Row } from '../ui/row.tsx'
import { TimeLeft } from '../ui/time-left.tsx'
import * as formats from '../words/formats.ts'
import type { Words } from '../words/words.tsx'
import { useMineWords } from './words.ts'

/** By the area in a duty's kind. */
const ICONS: Readonly<Record<string, IconNode>> = {
  complaint: Scale,
  dispute: Flag,
  holder: Umbrella,
  nvm: Landmark,
  payments: Banknote,
  rail: Users,
  round: Sprout,
  staking: Lock,
}

export type Feeds = ReadonlyMap<Hex, FeedSpec | null>

/** The headline, with its reading in the reader's language, and with its unit and place. */
export function headlineOf(words: Words, { headline, task, reading }: Duty, feeds: Feeds): Message {
  const feed = reading && feeds.get(reading.feedId)
  if (!headline || !feed) return headline ?? task
  const name = `${readingValue(words, feed, BigInt(reading.value))} · ${indexTitle(words, feed)}`
  return replaceValues(headline, (_, placeholder) => (placeholder === 'pack' ? `\u2068${name}\u2069` : undefined))
}

/** A duty that is listed is not done, whatever the same form sent before, such as for an earlier milestone. */
const isOfThisDuty = () => false

interface DutyRowProps {
  duty: Duty
  feeds: Feeds
  now: number
  account: Address
  /** Whether the account is the reader's. */
  isOwn: boolean
  /** False once it is done, while its dialog still shows the result. */
  isOpen: boolean
  /** Its button is the page's main one. */
  isFirst: boolean
  changed(): void
}

/** What is asked, who gains or loses by silence, the time left, and one button. */
export function DutyRow({ duty, feeds, now, account, isOwn, isOpen, isFirst, changed }: DutyRowProps) {
  const words = useMineWords()
  const say = useSay()
  const isHandedOver = findHandedOver(useSuite().manifest, account, duty.id) !== null
  const { deadline, untrusted, consequence, page } = duty
  const kind = kindOf(duty)
  const area = duty.reading ? 'dispute' : (duty.kind.split('.')[0] ?? '')
  const title = say(headlineOf(words, duty, feeds))
  const silence = consequence ? say(consequence) : `${words.say('duties.silent')} ${say(duty.ifSilent)}`
  const detail = (
    <>
      {untrusted?.trim() && (
        <>
          <AuthorTitle text={untrusted} /> ·{' '}
        </>
      )}
      <span key={silence}>{silence}</span>
      {deadline !== null && (
        <div key={deadline}>{words.say('duties.deadline', { time: formats.moment(words.locale, deadline) })}</div>
      )}
    </>
  )
  return (
    <Row
      icon={ICONS[area] ?? Inbox}
      tone={area === 'dispute' ? 'bad' : 'accent'}
      title={<span key={title}>{title}</span>}
      href={isOpen ? page : undefined}
      detail={isOpen && detail}
    >
      {isHandedOver && <Badge tone="good">{words.say('duties.handed')}</Badge>}
      {isOpen &&
        deadline !== null &&
        (now < deadline ? (
          <TimeLeft until={deadline} now={now} />
        ) : (
          <Badge tone="bad">{words.say('duties.late')}</Badge>
        ))}
      {isOwn && !kind.hasOwnForm && !duty.generation ? (
        <ActionButton
          action={kind.action}
          given={duty.action.input}
          changed={changed}
          isMain={isFirst}
          isOffered={isOpen}
          isSameRequest={isOfThisDuty}
        />
      ) : (
        <a className={isFirst && isOwn ? 'button main' : 'button'} href={page}>
          {words.say(isOwn && duty.kind.endsWith('.vote') ? 'duties.vote' : 'duties.review')}
        </a>
      )}
    </Row>
  )
}
