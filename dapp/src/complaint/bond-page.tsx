/** The reader's bond as a respondent. */
import { readGrievanceToken } from '@nexus/governance/grievance/accounts'
import { commitBond, giveNotice, keepBond, postBond, releaseBond } from '@nexus/governance/grievance/actions/bond'
import { canCommit, describeBond } from '@nexus/governance/grievance/bonds'
import type { Address } from 'viem'
import { ActionButton } from '../actions/action-form.tsx'
import type { Suite } from '../chain/open.ts'
import { Card, Page, Split } from '../ui/layout.tsx'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { useOwnAccount } from '../wallet/account.ts'
import { ChooseAccount } from '../wallet/choose-account.tsx'
import * as formats from '../words/formats.ts'
import { Owed } from './owed.tsx'
import { useComplaintWords } from './words.ts'

async function readBond(suite: Suite, account: Address) {
  const [bond, { token }, hasCommitments, { timestamp }] = await Promise.all([
    describeBond(suite, account),
    readGrievanceToken(suite),
    canCommit(suite),
    suite.client.getBlock(),
  ])
  return { ...bond, token, hasCommitments, isFree: bond.releasableAt !== null && timestamp >= bond.releasableAt }
}

export function BondPage() {
  const { say } = useComplaintWords()
  const account = useOwnAccount()
  return (
    <Page title={say('bond.title')} lead={say('bond.lead')}>
      <Split aside={account && <Owed account={account} />}>
        <Card>{account ? <OwnBond key={account} account={account} /> : <ChooseAccount />}</Card>
      </Split>
    </Page>
  )
}

function OwnBond({ account }: { account: Address }) {
  const { say, locale } = useComplaintWords()
  const { data, again: changed, pending } = useLive(`respondent bond ${account}`, suite => readBond(suite, account))
  if (!data) return pending
  const { bondAssets, claimedAssets, noticedAssets, releasableAt, committedUntil, token } = data
  const amount = (assets: bigint) => formats.amount(locale, assets, token)
  const own = { given: { respondent: account }, changed }
  return (
    <>
      <Facts
        rows={[
          [say('bond.amount'), amount(bondAssets)],
          claimedAssets !== null && [say('bond.claimed'), amount(claimedAssets)],
          committedUntil !== null && [say('bond.committed'), formats.moment(locale, committedUntil)],
          releasableAt !== null && [
            say('bond.notice', { amount: amount(noticedAssets) }),
            formats.moment(locale, releasableAt),
          ],
        ]}
      />
      <div className="actions">
        <ActionButton {...own} action={releaseBond} isMain isOffered={data.isFree} />
        <ActionButton {...own} action={postBond} />
        <ActionButton {...own} action={commitBond} isOffered={data.hasCommitments && bondAssets > 0n} />
        <ActionButton {...own} action={giveNotice} isOffered={bondAssets > 0n && releasableAt === null} />
        <ActionButton {...own} action={keepBond} isOffered={releasableAt !== null} />
      </div>
    </>
  )
}
