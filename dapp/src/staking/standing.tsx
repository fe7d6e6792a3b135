/** Whether the committee in force can sign. */
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { readEvents } from '@nexus/runtime/events'
import { readClosedVersions } from '@nexus/staking/committee/committees'
import { listNotices, readBondLedger, sinceDeployment } from '@nexus/staking/operator-bonds/ledger'
import { closeCommittee } from '@nexus/staking/operator-bonds/slashing-actions'
import { ActionButton } from '../actions/action-form.tsx'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { Badge } from '../ui/badge.tsx'
import * as formats from '../words/formats.ts'
import { useStakingWords } from './words.ts'

export async function readStanding(suite: Suite, version: number) {
  const registry = { address: suite.manifest.registry, abi: evidenceRegistryAbi, ...sinceDeployment(suite) } as const
  const [closed, ledger, holds, { timestamp }] = await Promise.all([
    readClosedVersions(suite),
    readBondLedger(suite),
    readEvents(suite.client, { ...registry, eventName: 'CommitteeHeld', args: { configVersion: version } }),
    suite.client.getBlock(),
  ])
  const now = Number(timestamp)
  const heldUntil = Math.max(0, ...new Map(holds.map(({ args }) => [args.operator, args.heldUntil])).values())
  const committeeId = ledger.bonds.find(bond => bond.version === version)?.committeeId
  const endsBy = listNotices(suite, ledger).find(notice => notice.committeeId === committeeId)?.endsBy ?? null
  return { version, now, isClosed: closed.has(version), heldUntil: now < heldUntil ? heldUntil : null, endsBy }
}

interface StandingProps {
  standing: Awaited<ReturnType<typeof readStanding>>
  hasSuccessor: boolean
  changed(): void
}

export function Standing({ standing, hasSuccessor, changed }: StandingProps) {
  const { say, locale } = useStakingWords()
  const { governance } = useSuite().manifest
  const { version, now, isClosed, heldUntil, endsBy } = standing
  const hasNotice = endsBy !== null && !isClosed && !hasSuccessor
  return (
    <>
      {isClosed && (
        <p>
          <Badge tone="bad">{say('committee.closed')}</Badge> {say('committee.closed.text')}
        </p>
      )}
      {heldUntil && !isClosed && (
        <p>
          <Badge tone="warm">{say('committee.held')}</Badge>{' '}
          {say('committee.held.text', { time: formats.moment(locale, heldUntil) })}
        </p>
      )}
      {hasNotice && (
        <p>
          <Badge tone="warm">{say('committee.notice')}</Badge>{' '}
          {say('committee.notice.text', { time: formats.moment(locale, endsBy) })}
        </p>
      )}
      <div className="actions">
        {governance && (
          <a className="button" href="#/decision/new/committee">
            {say('committee.name-next')}
          </a>
        )}
        <ActionButton
          action={closeCommittee}
          given={{ committee: `${version}` }}
          isOffered={endsBy !== null && !isClosed && now >= endsBy}
          changed={changed}
        />
      </div>
    </>
  )
}
