import { zeroAddress } from 'viem'
import { summaryOf } from '../decision/summary.ts'
import { Account } from '../ui/account.tsx'
import { Headline } from '../ui/headline.tsx'
import { Facts, Links } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Share } from '../ui/share.tsx'
import * as formats from '../words/formats.ts'
import { Members } from './members.tsx'
import { type Charter, readRailState } from './read.ts'
import { useRailWords } from './words.ts'

export function RailPage({ id }: { id: string }) {
  const words = useRailWords()
  const { say, locale } = words
  const { data, again: changed, pending } = useLive(`rail ${id}`, suite => readRailState(suite, id))
  if (!data) return pending
  const { rail, proposals, treasury, charters } = data
  const { settings, page, name } = rail
  const rows = [
    [say('rail.vote-takes'), formats.duration(locale, settings.votingPeriodSeconds)],
    [say('rail.then-waits'), formats.duration(locale, settings.timelockDelaySeconds)],
    [say('rail.quorum'), formats.percent(locale, BigInt(settings.quorumPercent) * 10n ** 16n)],
    settings.guardian !== zeroAddress &&
      ([say('rail.guardian'), <Account key="guardian" address={settings.guardian} />] as const),
  ] as const
  const links = proposals.map(({ proposalId, calls, state, votingEndsAt, cited }) => ({
    href: `#/proposal/${rail.id}/${proposalId}`,
    main: summaryOf(words, calls)[0] ?? say('act.nothing'),
    about: [
      say(`proposal.is-${state}`, { until: formats.moment(locale, votingEndsAt) }),
      ...new Set(cited.map(evidence => say(`evidence.is-${evidence.state}`))),
    ].join(' '),
  }))
  return (
    <article className="payout">
      <Headline dir="auto" title={name} lead={say('rail.is')} />
      <h2>{say('rail.proposals')}</h2>
      <Links links={links} none={say('rail.no-proposals')} />
      <h2>{say('rail.treasury')}</h2>
      <Facts
        isAmounts
        rows={treasury.map(({ assets, asset }) => [asset.symbol, formats.amount(locale, assets, asset)])}
      />
      <h2>{say('rail.members')}</h2>
      <Members rail={rail} changed={changed} />
      <h2>{say('rail.rules')}</h2>
      <Facts isAmounts rows={rows} />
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
