/** Whether the committee in force can sign. */
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { readEvents } from '@nexus/runtime/events/read'
import { readClosedVersions } from '@nexus/staking/committee/committees'
import { listNotices, readBondLedger, sinceDeployment } from '@nexus/staking/operator-bonds/ledger'
import { closeCommittee } from '@nexus/staking/operator-bonds/slashing-actions'
import { ActionButton } from '../actions/action-form.tsx'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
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

type CommitteeStanding = Awaited<ReturnType<typeof readStanding>>

/** It shows nothing while the committee can sign and has given no notice. */
export function Standing({ standing, hasSuccessor }: { standing: CommitteeStanding; hasSuccessor: boolean }) {
  const { say, locale } = useStakingWords()
  const { isClosed, heldUntil, endsBy } = standing
  const notice = (state: 'closed' | 'held' | 'notice', until = 0) => (
    <p className={`notice tone-${state === 'closed' ? 'bad' : 'warm'}`}>
      <strong>{say(`committee.${state}`)}</strong> ·{' '}
      {say(`committee.${state}.text`, { time: formats.moment(locale, until) })}
    </p>
  )
  if (isClosed) return notice('closed')
  return (
    <>
      {heldUntil && notice('held', heldUntil)}
      {endsBy !== null && !hasSuccessor && notice('notice', endsBy)}
    </>
  )
}

export function CommitteeSteps({ standing, changed }: { standing: CommitteeStanding; changed(): void }) {
  const { say } = useStakingWords()
  const { governance } = useSuite().manifest
  const { version, now, isClosed, endsBy } = standing
  return (
    <>
      {governance && (
        <a className={isClosed ? 'button main' : 'button'} href="#/decision/new/committee">
          {say('committee.name-next')}
        </a>
      )}
      <ActionButton
        action={closeCommittee}
        given={{ committee: `${version}` }}
        isOffered={endsBy !== null && !isClosed && now >= endsBy}
        changed={changed}
      />
    </>
  )
}
