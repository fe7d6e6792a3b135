import type { Asset } from '@nexus/cover/onchain/asset'
import type { Address } from 'viem'
import { sumOf, transfersIn } from '../chain/moved.ts'
import { Action } from '../wallet/action.tsx'
import type { Call } from '../wallet/send.ts'
import * as formats from '../words/formats.ts'
import { useRailWords } from './words.ts'

interface FetchDueProps {
  treasury: Address
  /** The pool or the round that holds the money. */
  from: string
  due: { assets: bigint; asset: Asset; calls: readonly Call[] }
  changed: () => void
}

/** Moves what a pool or a round owes the rail into its treasury. It needs no vote. */
export function FetchDue({ treasury, from, due: { assets, asset, calls }, changed }: FetchDueProps) {
  const { say, locale } = useRailWords()
  if (assets === 0n) return null
  const amount = (some: bigint) => formats.amount(locale, some, asset)
  return (
    <Action
      button={say('rail.fetch', { amount: amount(assets) })}
      text={say('step.text')}
      name={`fetch.${from}.${treasury}.${assets}`}
      plan={async () => calls}
      changed={changed}
      result={logs =>
        say('rail.fetched', { amount: amount(sumOf(transfersIn(logs, { token: asset.address, to: [treasury] }))) })
      }
    />
  )
}
