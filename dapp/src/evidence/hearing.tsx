import { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import type { ReactNode } from 'react'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { Card } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import * as formats from '../words/formats.ts'
import { useEvidenceWords } from './words.ts'

/** Few measurements have a hearing, so the code that reads one loads only then. */
async function readHearing(suite: Suite, aepId: Hex) {
  const address = suite.manifest.contracts?.['EvidenceHearings']
  if (!address) return null
  const call = { address, abi: evidenceHearingsAbi, functionName: 'hearingOf', args: [aepId] } as const
  if ((await suite.client.readContract(call)).state === 0) return null
  const { viewHearing } = await import('@nexus/governance/grievance/hearing')
  return viewHearing(suite, aepId)
}

/** The hearing on a measurement, the arbiters' reasons, and what becomes of their finding. */
export function Hearing({ aepId }: { aepId: Hex }): ReactNode {
  const { say, locale } = useEvidenceWords()
  const hasSeats = useSuite().manifest.governance !== undefined
  const { data: hearing, error, pending } = useLive(`hearing ${aepId}`, suite => readHearing(suite, aepId))
  if (!hearing) return error ? pending : null
  const { state, finding, seats } = hearing
  const votes = seats.filter(seat => seat.state === 'revealed' && seat.vote !== null)
  return (
    <Card title={say('hearing.title')}>
      <p>
        {say(`hearing.${state === 'drawing' || state === 'sitting' ? 'open' : state}`)}{' '}
        {finding && say(`finding.${finding.state}`, { time: formats.moment(locale, finding.executableAt) })}
      </p>
      {finding?.state === 'waiting' && hasSeats && (
        <p>
          <a href="#/decision/new/overrule">{say('finding.overrule')}</a>
        </p>
      )}
      {votes.length > 0 && (
        <ul className="rows">
          {votes.map(({ arbiter, vote, reasons }) => (
            <li key={arbiter}>
              <details>
                <summary>{say(vote === 'void' ? 'hearing.says-false' : 'hearing.says-true')}</summary>
                <p dir="auto">{reasons}</p>
              </details>
            </li>
          ))}
        </ul>
      )}
    </Card>
  )
}
