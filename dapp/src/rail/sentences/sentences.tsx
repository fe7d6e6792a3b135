/** Renders the sentences of calls in the reader's language, with names and links. */
import { readRound } from '@nexus/funding/chain/round'
import type { DecodedCall } from '@nexus/governance/decode'
import type { Budget } from '@nexus/governance/rail/actions/action'
import { sentences } from '@nexus/governance/rail/actions/words'
import { printable } from '@nexus/kit/printable'
import { Fragment, type ReactNode } from 'react'
import { type Address, type Hex, isAddress } from 'viem'
import { useSuite } from '../../chain/suite.tsx'
import { capitalize, isCallSentence, valueText } from '../../decision/calls/text.ts'
import { readTitle } from '../../round/dossier.ts'
import { roundsOn } from '../../round/read.ts'
import { useRead } from '../../ui/read.ts'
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

/** A sentence for each call that has one, and each warning. A consent is followed by the calls to which it consents. */
export function Sentences({ calls }: { calls: readonly DecodedCall[] }) {
  const { say } = usePageWords(load)
  return calls.map((call, n) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: calls can repeat, and keep their order
    <Fragment key={n}>
      {call.warning && (
        <p role="alert">
          {say('warning')} <bdi lang="en">{call.warning}</bdi>
        </p>
      )}
      {call.sentence && (
        <p className="lead">
          <Sentence call={call} hasLinks />
        </p>
      )}
      {(call.carries ?? call.consentsTo) && (
        <div className="inner-calls">
          <Sentences calls={call.carries ?? call.consentsTo ?? []} />
        </div>
      )}
    </Fragment>
  ))
}

interface SentenceProps {
  call: DecodedCall
  /** Pools, covers and rounds lead to their pages. */
  hasLinks?: true
}

export function Sentence({ call, hasLinks }: SentenceProps) {
  const { say, locale } = usePageWords(load)
  const { key = '', values = {} } = call.sentence ?? {}
  const words = useRailWords()
  const text = isKnown(key) ? say(key) : isCallSentence(key) && words.say(`call.${key}`)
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
        return link(
          `#/round/${round}/${value}`,
          <>
            {value} <ProjectTitle round={round} projectId={Number(value)} />
          </>,
        )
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
  const parts = `${capitalize(locale, text)}.`.split(/\{(\w+)\}/)
  return parts.map((part, n) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a sentence keep their order
    <Fragment key={`${n} ${part}`}>{n % 2 === 0 ? part : shown(part, values[part] ?? '')}</Fragment>
  ))
}

const ModelName = ({ id }: { id: string }) => useModelNames()(id)

/** The first line of the dossier that the call names, or with which the project was accepted. */
function ProjectTitle({ round, projectId, dossierHash }: { round: Address; projectId?: number; dossierHash?: string }) {
  const suite = useSuite()
  const { data } = useRead(`title ${round} ${projectId} ${dossierHash}`, async () => {
    const { applications, projects } = await readRound(roundsOn(suite), round)
    const found =
      projectId === undefined
        ? [...applications, ...projects].find(one => one.dossierHash === dossierHash)
        : projects[projectId]
    return found ? readTitle(found.uri, found.dossierHash) : null
  })
  return data ? <bdi>“{printable(data)}”</bdi> : null
}
