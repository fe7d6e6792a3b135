import type { Duty } from '@nexus/actions/duty'
import { kindOf } from '@nexus/lib/duties/kinds'
import type { UnreadItem } from '@nexus/lib/duties/list'
import { useEffect, useRef, useState } from 'react'
import type { Address } from 'viem'
import { ActionButton } from '../actions/action-form.tsx'
import { Markdown } from '../actions/markdown.tsx'
import { useSay } from '../actions/say.ts'
import { useSuite } from '../chain/suite.tsx'
import { findHandedOver } from '../complaint/handed-over.ts'
import { Badge } from '../ui/badge.tsx'
import { Card } from '../ui/layout.tsx'
import { Loading } from '../ui/loading.tsx'
import { retryAllFailed } from '../ui/read.ts'
import { useOwnAccount } from '../wallet/account.ts'
import * as formats from '../words/formats.ts'
import { toCalendar } from './calendar.ts'
import { useDuties } from './use-duties.ts'
import { useMineWords } from './words.ts'
import './duties.css'

const URGENT_SECONDS = 86_400
/** The duty's own page has the whole text. */
const MAX_QUOTED_LENGTH = 400

/** While a dialog is open, the rows stay as they were: it must still show its result when its duty is gone. */
function useSteadyRows(duties: readonly Duty[]) {
  const box = useRef<HTMLDivElement>(null)
  const [held, setHeld] = useState<readonly Duty[] | null>(null)
  useEffect(() => {
    const element = box.current
    const look = () => setHeld(before => (element?.querySelector('dialog[open]') ? (before ?? duties) : null))
    element?.addEventListener('click', look)
    element?.addEventListener('close', look, true)
    return () => {
      element?.removeEventListener('click', look)
      element?.removeEventListener('close', look, true)
    }
  }, [duties])
  return { box, rows: held ?? duties }
}

function DutyFacts({ duty, now, account }: { duty: Duty; now: number; account: Address }) {
  const isHandedOver = findHandedOver(useSuite().manifest, account, duty.id) !== null
  const words = useMineWords()
  const say = useSay()
  const { deadline, untrusted } = duty
  const left = (deadline ?? now) - now
  const silence = say(duty.ifSilent)
  return (
    <div className="said">
      <p className="eyebrow">
        <Badge>{words.say(`duties.role.${duty.role}`)}</Badge>
        {isHandedOver && <Badge tone="good">{words.say('duties.handed')}</Badge>}
        {deadline !== null && (
          <Badge tone={left < URGENT_SECONDS ? 'bad' : 'warm'}>
            {left > 0
              ? words.say('duties.left', { time: formats.duration(words.locale, Math.max(left, 60)) })
              : words.say('duties.late')}
          </Badge>
        )}
        {deadline !== null && (
          <span key={deadline}>{words.say('duties.until', { time: formats.moment(words.locale, deadline) })}</span>
        )}
      </p>
      <a className="task" href={duty.page}>
        {say(duty.task)}
      </a>
      {untrusted && (
        <figure className="reason">
          <figcaption>{words.say('duties.quoted')}</figcaption>
          <Markdown
            text={untrusted.length > MAX_QUOTED_LENGTH ? `${untrusted.slice(0, MAX_QUOTED_LENGTH)}…` : untrusted}
          />
        </figure>
      )}
      <p key={silence}>
        <strong>{words.say('duties.silent')}</strong> {silence}
      </p>
    </div>
  )
}

function Unread({ items, retry }: { items: readonly UnreadItem[]; retry(): void }) {
  const words = useMineWords()
  const say = useSay()
  const areas = [...new Set(items.map(({ area }) => say(area)))].join(' · ')
  return (
    <div role="alert" className="warning">
      <p key={areas}>{words.say('duties.unread', { area: areas })}</p>
      <details>
        <summary>{words.say('problem.details')}</summary>
        <pre>{items.map(({ item, code }) => `${item}: ${code}`).join('\n')}</pre>
      </details>
      <button type="button" onClick={retry}>
        {words.say('problem.retry')}
      </button>
    </div>
  )
}

/** @param readAt unix milliseconds */
function Outdated({ readAt }: { readAt: number }) {
  const { say, locale } = useMineWords()
  return (
    <div role="alert" className="warning">
      <p key={readAt}>{say('duties.outdated', { time: formats.moment(locale, readAt / 1_000) })}</p>
      <button type="button" onClick={retryAllFailed}>
        {say('problem.retry')}
      </button>
    </div>
  )
}

function CalendarLink({ account, duties, now }: { account: Address; duties: readonly Duty[]; now: number }) {
  const words = useMineWords()
  const say = useSay()
  const deadlines = duties.flatMap(({ id, deadline, task, ifSilent, page }) => {
    if (deadline === null || deadline <= now) return []
    const text = `${words.say('duties.silent')} ${say(ifSilent)}`
    return {
      id: `${id}@${account}`,
      at: deadline,
      title: say(task),
      text,
      url: new URL(page, window.location.href).href,
    }
  })
  if (deadlines.length === 0) return null
  const file = `data:text/calendar;charset=utf-8,${encodeURIComponent(toCalendar(deadlines, now))}`
  return (
    <a href={file} download="nexus-deadlines.ics">
      {words.say('duties.calendar')}
    </a>
  )
}

/** A duty that is listed is not done, whatever the same form sent before, such as for an earlier milestone. */
const isOfThisDuty = () => false

const NONE: readonly Duty[] = []

/** What waits for an account, in any of its roles. */
export function Duties({ account }: { account: Address }) {
  const { say } = useMineWords()
  const isOwn = useOwnAccount()?.toLowerCase() === account.toLowerCase()
  const { data, pending, again, outdated, readAt } = useDuties(account)
  const { box, rows } = useSteadyRows(data?.duties ?? NONE)
  if (!data) return pending
  const isEmpty = data.duties.length + data.unread.length === 0
  const title = say(isOwn ? 'duties.title' : 'duties.title-other')
  return (
    <Card
      title={title}
      className="duties"
      side={<CalendarLink account={account} duties={data.duties} now={data.now} />}
    >
      {outdated === 'failed' && <Outdated readAt={readAt} />}
      {data.unread.length > 0 && <Unread items={data.unread} retry={again} />}
      {isEmpty && outdated === 'unconfirmed' && <Loading />}
      {isEmpty && !outdated && <p>{say('duties.none')}</p>}
      <div ref={box}>
        {rows.length > 0 && (
          <ul className="rows" aria-label={title}>
            {rows.map(duty => {
              const kind = kindOf(duty)
              const isOpen = data.duties.some(({ id }) => id === duty.id)
              return (
                <li key={duty.id}>
                  {isOpen && <DutyFacts duty={duty} now={data.now} account={account} />}
                  {isOwn && !kind.hasOwnForm && !duty.generation && (
                    <ActionButton
                      action={kind.action}
                      given={duty.action.input}
                      changed={again}
                      isOffered={isOpen}
                      isSameRequest={isOfThisDuty}
                    />
                  )}
                </li>
              )
            })}
          </ul>
        )}
      </div>
    </Card>
  )
}
