import type { ProposalView } from '@nexus/governance/rail/read'
import { zeroAddress } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { summaryOf } from '../decision/summary.ts'
import { Amounts } from '../ui/amounts.tsx'
import { Pending } from '../ui/pending.tsx'
import { useRead } from '../ui/read.ts'
import { Share } from '../ui/share.tsx'
import * as formats from '../words/formats.ts'
import { Members } from './members.tsx'
import { type Charter, type RailState, readRailState } from './read.ts'
import { useRailWords } from './words.ts'
import '../money.css'

const READ_EVERY_MS = 60_000

export function RailPage({ id }: { id: string }) {
  const suite = useSuite()
  const { data, error, again } = useRead(`rail ${id}`, () => readRailState(suite, id), READ_EVERY_MS)
  if (!data) return <Pending error={error} retry={again} />
  return <RailScreen state={data} changed={again} />
}

function RailScreen({ state, changed }: { state: RailState; changed: () => void }) {
  const { say, locale } = useRailWords()
  const { rail, proposals, treasury, charters } = state
  const { settings, page, name } = rail
  const rows = [
    [say('rail.vote-takes'), formats.duration(locale, settings.votingPeriodSeconds)],
    [say('rail.then-waits'), formats.duration(locale, settings.timelockDelaySeconds)],
    [say('rail.quorum'), formats.percent(locale, BigInt(settings.quorumPercent) * 10n ** 16n)],
    ...(settings.guardian === zeroAddress
      ? []
      : [[say('rail.guardian'), <code key="guardian">{settings.guardian}</code>] as const]),
  ] as const
  return (
    <article className="payout">
      <h1>
        <strong dir="auto">{name}</strong> <span>{say('rail.is')}</span>
      </h1>
      <h2>{say('rail.proposals')}</h2>
      {proposals.length === 0 && <p>{say('rail.no-proposals')}</p>}
      <ul className="list">
        {proposals.map(proposal => (
          <Item key={`${proposal.id}`} rail={rail.id} proposal={proposal} />
        ))}
      </ul>
      <h2>{say('rail.treasury')}</h2>
      <Amounts rows={treasury.map(({ assets, asset }) => [asset.symbol, formats.amount(locale, assets, asset)])} />
      <h2>{say('rail.members')}</h2>
      <Members rail={rail} changed={changed} />
      <h2>{say('rail.rules')}</h2>
      <Amounts rows={rows} />
      <h2>{say('rail.charter')}</h2>
      {charters.length === 0 && (
        <>
          <p>{say('rail.charter-elsewhere')}</p>
          <pre>{page.charterHash}</pre>
        </>
      )}
      {charters.map(charter => (
        <CharterView key={charter.name} charter={charter} />
      ))}
      <p className="actions">
        <a href="#/stop">{say('stop.title')}</a>
        <Share title={name} />
      </p>
    </article>
  )
}

function Item({ rail, proposal }: { rail: bigint; proposal: ProposalView }) {
  const words = useRailWords()
  const { say, locale } = words
  const { id, calls, state, deadline, cited } = proposal
  return (
    <li>
      <a href={`#/proposal/${rail}/${id}`}>
        <strong>{summaryOf(words, calls)[0] ?? say('act.nothing')}</strong>
        <span className="about">
          {[
            say(`proposal.is-${state}`, { until: formats.moment(locale, deadline) }),
            ...new Set(cited.map(evidence => say(`evidence.is-${evidence.state}`))),
          ].join(' ')}
        </span>
      </a>
    </li>
  )
}

/** The words of each clause, and what carries it out. */
function CharterView({ charter: { name, clauses } }: { charter: Charter }) {
  const { say } = useRailWords()
  return (
    <section dir="auto">
      <h3>{name}</h3>
      {clauses
        .filter(({ text }) => text !== null)
        .map(({ clauseId, label, text, carriers }) => (
          <details key={clauseId}>
            <summary>{label}</summary>
            <blockquote>{text}</blockquote>
            <p>{say(carriers.length > 0 ? 'rail.enforced' : 'rail.not-enforced')}</p>
            {carriers.length > 0 && <pre>{carriers.join('\n')}</pre>}
          </details>
        ))}
    </section>
  )
}
