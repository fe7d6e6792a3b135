import { hasEvidenceBonds } from '@nexus/chain/frozen'
import { say as declared } from '@nexus/staking/operator-bonds/messages'
import type { Address } from 'viem'
import { Said } from '../actions/said.tsx'
import { useSuite } from '../chain/suite.tsx'
import { OperatorsPage } from '../operators/page.tsx'
import { RecordCard } from '../operators/record.tsx'
import { Dock } from '../ui/dock.tsx'
import { Card, Empty, Page, Split } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { Who } from '../ui/who.tsx'
import { Accuse } from './accuse.tsx'
import { Slashings } from './funds.tsx'
import { ProposedCommittees, useProposed } from './proposed.tsx'
import { type AccountStake, readStake } from './read.ts'
import { Bonds, Disputes, Fees, StakeFigures } from './stake.tsx'
import { useStakingWords } from './words.ts'

export const StakingPage = ({ address }: { address?: Address }) =>
  address ? <StakePage key={address} address={address} /> : <OperatorsPage />

/** One operator, or one payer of bonds. */
function StakePage({ address }: { address: Address }) {
  const { say } = useStakingWords()
  const { manifest } = useSuite()
  const { data: stake, pending, again } = useLive(`stake ${address}`, suite => readStake(suite, address))
  const proposed = useProposed()
  if (stake === undefined || !(proposed.data || proposed.error)) return pending
  return (
    <Page
      eyebrow={<a href="#/staking">{say('title')}</a>}
      title={<Who address={address} />}
      lead={
        <span className="account">
          <code>{address}</code>
        </span>
      }
    >
      {stake ? <StakeFigures stake={stake} /> : <Empty>{say('none')}</Empty>}
      {hasEvidenceBonds(manifest) && <Slashings account={address} />}
      <ProposedCommittees member={address} changed={again} />
      {stake && (
        <Split
          aside={
            <>
              <Card title={say('disputes')}>
                <Disputes stake={stake} />
              </Card>
              <RecordCard operator={address} />
            </>
          }
        >
          {stake.terms && (
            <Card id="bonds" title={say('bonds')}>
              <Bonds stake={stake} changed={again} />
              {hasEvidenceBonds(manifest) && (
                <p className="source">
                  <Said message={declared('noTopUp')} />
                </p>
              )}
            </Card>
          )}
          <Card id="fees" title={say('fees')}>
            <Fees stake={stake} changed={again} />
          </Card>
          {stake.terms && <Accuse changed={again} />}
        </Split>
      )}
      {stake && <NextStep stake={stake} />}
    </Page>
  )
}

/** Leads to money that waits: a free bond, or else fees. */
function NextStep({ stake: { stakes, fees, now } }: { stake: AccountStake }) {
  const { say } = useStakingWords()
  if (stakes.some(({ freeAt }) => freeAt !== null && now >= freeAt))
    return <Dock title={say('dock.bond')} action={say('bonds')} target="bonds" />
  const hasFees = fees.some(
    ({ earnings, uncredited }) => uncredited.length > 0 || earnings.some(({ dueAssets }) => dueAssets > 0n),
  )
  return hasFees && <Dock title={say('dock.fees')} action={say('fees')} target="fees" />
}
