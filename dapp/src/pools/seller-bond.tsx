import { describeSellerBond } from '@nexus/governance/grievance/bond-for-buyers'
import type { Hex } from 'viem'
import { useLive } from '../ui/live.tsx'
import * as formats from '../words/formats.ts'
import { usePoolsWords } from './words.ts'

/** Whoever buys a cover should know what a complaint about it can win, and until when. */
export function SellerBond({ coverId }: { coverId: Hex }) {
  const { say, locale } = usePoolsWords()
  const { data } = useLive(`bond for ${coverId}`, suite => describeSellerBond(suite, coverId))
  if (!data) return null
  if (data.staysUntil === null) return <p>{say('buy.no-bond')}</p>
  const day = formats.day(locale, data.staysUntil)
  return (
    <p>
      {say('buy.bond', { bond: formats.about(locale, data.bondAssets, data.asset) })}{' '}
      {say(data.status === 'committed' ? 'buy.bond-stays' : 'buy.bond-ends', { day })}
    </p>
  )
}
