import { grievanceLedgerAbi } from '@nexus/chain/abi/GrievanceLedger'
import { respondentBondsAbi } from '@nexus/chain/abi/RespondentBonds'
import { type Asset, assetAt } from '@nexus/cover/onchain/asset'
import type { Address } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useLive } from '../ui/live.tsx'
import * as formats from '../words/formats.ts'
import { usePoolsWords } from './words.ts'

/** A seller's bond for complaints that it loses; null where the chain takes none. */
async function readBond({ client, manifest }: Suite, seller: Address): Promise<{ bond: bigint; asset: Asset } | null> {
  const { grievance } = manifest
  if (!grievance) return null
  const [bond, asset] = await Promise.all([
    client.readContract({
      ...{ address: grievance.respondents, abi: respondentBondsAbi, functionName: 'bondOf', args: [seller] },
    } as const),
    client.readContract({ address: grievance.ledger, abi: grievanceLedgerAbi, functionName: 'asset' }),
  ])
  return { bond, asset: await assetAt({ client, manifest }, asset) }
}

/** Whoever buys a cover should know what a complaint about it can win. */
export function SellerBond({ seller }: { seller: Address }) {
  const { say, locale } = usePoolsWords()
  const { data } = useLive(`bond of ${seller}`, suite => readBond(suite, seller))
  if (!data) return null
  return (
    <p>
      {data.bond > 0n ? say('buy.bond', { bond: formats.amount(locale, data.bond, data.asset) }) : say('buy.no-bond')}
    </p>
  )
}
