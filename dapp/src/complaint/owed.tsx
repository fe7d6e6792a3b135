import { readGrievanceToken } from '@nexus/governance/grievance/accounts'
import { collectOwed } from '@nexus/governance/grievance/actions/orders'
import { paymentsTo } from '@nexus/governance/grievance/payments'
import type { Address } from 'viem'
import { ActionButton } from '../actions/action-form.tsx'
import { Card } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import * as formats from '../words/formats.ts'
import { useComplaintWords } from './words.ts'

/** Fees, deposits and released bonds that wait for an account. */
export function Owed({ account }: { account: Address }) {
  const { say, locale } = useComplaintWords()
  const { data, again, pending } = useLive(`complaints owe ${account}`, async suite => {
    const [{ bondAssets, commonsAssets }, { token }] = await Promise.all([
      paymentsTo(suite, account),
      readGrievanceToken(suite),
    ])
    return { assets: bondAssets + commonsAssets, token }
  })
  if (!data) return pending
  const amount = formats.amount(locale, data.assets, data.token)
  return (
    <Card title={say('owed.title')}>
      <p key={amount}>{amount}</p>
      <ActionButton
        action={collectOwed}
        given={{ owner: account }}
        isMain
        isOffered={data.assets > 0n}
        changed={again}
      />
    </Card>
  )
}
