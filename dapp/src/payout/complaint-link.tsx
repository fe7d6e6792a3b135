import type { Unit } from '@nexus/actions/asset'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { useWords } from '../words/words.tsx'

interface ComplaintLinkProps {
  coverId: bigint
  tx: string
  assets: bigint
  asset: Unit
  /** Several people share the amount, so the form does not propose it. */
  isShared: boolean
}

/** Opens a complaint that this payout did not arrive, or that nothing was due. */
export function ComplaintLink({ coverId, tx, assets, asset, isShared }: ComplaintLinkProps) {
  const { say } = useWords()
  const isPaid = assets > 0n
  const amount = isPaid && !isShared ? `&amount=${unscaleDecimal(assets, asset.decimals)}` : ''
  const why = isPaid ? 'not-arrived' : 'nothing'
  return (
    <a className="button" href={`#/complaint/new?cover=${coverId}&why=${why}${amount}&payout=${tx}`}>
      {say(isPaid ? 'complaint.not-received' : 'complaint.wrong')}
    </a>
  )
}
