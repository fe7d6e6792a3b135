/** Renders the sentences of calls in the reader's language, with names and links. */

import { readRound } from '@nexus/funding/chain/round'
import type { DecodedCall } from '@nexus/governance/decode'
import type { Budget } from '@nexus/governance/rail/actions/action'
import { sentences } from '@nexus/governance/rail/actions/words'
import { scaleDecimal } from '@nexus/kit/decimal'
import { splitAtPlaceholders } from '@nexus/kit/placeholders'
import { printable } from '@nexus/kit/printable'
import { CirclePause, FileText, Flag, HandCoins, type IconNode, Lock, Sprout, Users } from 'lucide'
import { Fragment, type ReactNode } from 'react'
import { type Address, type Hex, isAddress } from 'viem'
import { useSuite } from '../../chain/suite.tsx'
import { type CallSentence, useSentenceNames } from '../../decision/calls/names.ts'
import { capitalize, isCallSentence, valueText } from '../../decision/calls/text.ts'
import { readTitle } from '../../round/dossier.ts'
import { roundsOn } from '../../round/read.ts'
import type { Tone } from '../../ui/badge.tsx'
import { useRead } from '../../ui/read.ts'
import { Change, Row, Rows } from '../../ui/row.tsx'
import { exactDuration } from '../../words/exact-duration.ts'
import * as formats from '../../words/formats.ts'
import { textsIn, usePageWords } from '../../words/page-words.ts'
import { useModelNames } from '../models.ts'
import { AccountName, CoverName, PoolName, RoundName } from '../names.tsx'
import { useRailWords } from '../words.ts'
import type en from './words/en.json'

type SentenceMessages = typeof en

const load = textsIn<keyof SentenceMessages>(language => import(`./words/${language}.json`))

const isKnown = (key: string): key is keyof typeof sentences => Object.hasOwn(sentences, key)

/** By the key of a sentence. The first match counts. */
const LOOKS: readonly (readonly [RegExp, IconNode, Tone])[] = [
  [/^(void|dispute|extendDispute)$/, Flag, 'bad'],
  [/^(culpable|punishHold)$/, Lock, 'bad'],
  [/^(pause|extendPause|end[A-Z])/, CirclePause, 'warm'],
  [/^(admit|remove|committee)$|Seat$/, Users, 'accent'],
  [/Round$/, Sprout, 'accent'],
  [/^(spend|pay|grant|stream|pledge|transfer|donate|fundPlan|subsidise)$|Budget$/, HandCoins, 'accent'],
]

/** The sum of the bonds that a call takes. Its sentence has one bond, such as "10000 nxUSD", and their holders. */
function bondsTaken(locale: string, { sentence }: DecodedCall): string | null {
  if (sentence?.key !== 'culpable' && sentence?.key !== 'punishHold') return null
  const [, decimal, fraction = '', symbol = ''] = /^(\d+(?:\.(\d+))?) (.+)$/.exec(sentence.values['assets'] ?? '') ?? []
  if (!decimal) return null
  const count = BigInt(sentence.values['operators']?.split(', ').length ?? 1)
  const unit = { symbol: printable(symbol), decimals: fraction.length }
  return formats.amount(locale, count * scaleDecimal(decimal, unit.decimals), unit)
}

/** Inside `Rows`: a row for each call that has a sentence, and each warning. A consent is followed by the calls to which it consents. */
export function CallRows({ calls }: { calls: readonly DecodedCall[] }) {
  const { say, locale } = usePageWords(load)
  const templateOf = useTemplates()
  return calls.map((call, n) => {
    const [, icon = FileText, tone = 'accent'] = LOOKS.find(([keys]) => keys.test(call.sentence?.key ?? '')) ?? []
    // A long sentence has its consequences after a semicolon or a colon.
    const [, head = templateOf(call), rest] = /^(.+?)\s?[;؛:] (.+)$/.exec(templateOf(call) ?? '') ?? []
    const bonds = bondsTaken(locale, call)
    const inner = call.carries ?? call.consentsTo
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: calls can repeat, and keep their order
      <Fragment key={n}>
        {call.warning && (
          <li>
            <p role="alert">
              {say('warning')} <bdi lang="en">{call.warning}</bdi>
            </p>
          </li>
        )}
        {call.sentence && (
          <Row
            icon={icon}
            tone={tone}
            title={<Sentence call={call} part={head} hasLinks />}
            detail={rest && <Sentence call={call} part={rest} hasLinks />}
          >
            {bonds && <Change isGain={false}>{bonds}</Change>}
          </Row>
        )}
        {call.reading && (
          <Row icon={FileText} tone="neutral" title={say('reading')} detail={<code dir="ltr">{call.reading}</code>} />
        )}
        {inner && (
          <li className="inner-calls">
            <Rows>
              <CallRows calls={inner} />
            </Rows>
          </li>
        )}
      </Fragment>
    )
  })
}

/** The sentence of a call in the reader's language, with its places still open. */
function useTemplates(): (call: DecodedCall) => string | undefined {
  const { say } = usePageWords(load)
  const words = useRailWords()
  return ({ sentence }) => {
    const key = sentence?.key ?? ''
    if (isKnown(key)) return say(key)
    return isCallSentence(key) ? words.say(`call.${key}`) : undefined
  }
}

interface SentenceProps {
  call: DecodedCall
  /** Pools, covers and rounds lead to their pages. */
  hasLinks?: true
  /** Only this part of its template. */
  part?: string | undefined
}

export function Sentence({ call, hasLinks, part }: SentenceProps) {
  const { say, locale } = usePageWords(load)
  const { key = '', values = {} } = call.sentence ?? {}
  const words = useRailWords()
  const whole = useTemplates()(call)
  const text = part ?? whole
  if (!text) return call.words ?? null
  const link = (href: string, name: ReactNode) => (hasLinks ? <a href={href}>{name}</a> : name)
  const argument = (name: string) => call.args.find(one => one.name === name)?.value
  const round = values['round'] as Address // the types of the values follow from their names

  function shown(name: string, value: string): ReactNode {
    switch (name) {
      case 'period':
        return exactDuration(locale, (argument('budget') as Budget).periodSeconds)
      case 'proposalId':
        return link(`#/proposal/${values['rail']}/${value}`, formats.short(value))
      case 'rail':
        return link(`#/rail/${value}`, <Named sentence={{ key, values }} place={name} />)
      case 'seatId':
        return <Named sentence={{ key, values }} place={name} />
      case 'operators':
        return value.split(', ').map((address, n) => (
          <Fragment key={address}>
            {n > 0 && ', '}
            <AccountName address={address} />
          </Fragment>
        ))
      case 'pool':
        return link(`#/pool/${value}`, <PoolName id={value as Hex} />)
      case 'cover':
        return link(`#/cover/${value}`, <CoverName id={value as Hex} />)
      case 'round':
        return link(`#/round/${value}`, <RoundName address={round} />)
      case 'component':
        return <ModelName id={`${argument('componentId')}`} />
      case 'project':
        return link(`#/round/${round}/${value}`, <Named sentence={{ key, values }} place={name} />)
      case 'applicant':
        return link(
          `#/round/${round}/${value}`,
          <>
            <ProjectTitle round={round} dossierHash={`${argument('dossierHash')}`} /> <AccountName address={value} />
          </>,
        )
      default:
        if (value === 'the rail') return say('the-rail')
        return isAddress(value) ? <AccountName address={value} /> : <bdi>{valueText(words, { key, values }, name)}</bdi>
    }
  }
  const parts = splitAtPlaceholders(`${capitalize(locale, text)}.`)
  return parts.map((piece, n) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a sentence keep their order
    <Fragment key={`${n} ${piece}`}>{n % 2 === 0 ? piece : shown(piece, values[piece] ?? '')}</Fragment>
  ))
}

const Named = ({ sentence, place }: { sentence: CallSentence; place: string }) =>
  useSentenceNames([sentence])(sentence).values[place]

const ModelName = ({ id }: { id: string }) => useModelNames()(id)

/** The first line of the dossier that the call names. */
function ProjectTitle({ round, dossierHash }: { round: Address; dossierHash: string }) {
  const suite = useSuite()
  const { data } = useRead(`title ${round} ${dossierHash}`, async () => {
    const { applications, projects } = await readRound(roundsOn(suite), round)
    const found = [...applications, ...projects].find(one => one.dossierHash === dossierHash)
    return found ? readTitle(found.uri, found.dossierHash) : null
  })
  return data ? <bdi>“{printable(data)}”</bdi> : null
}
