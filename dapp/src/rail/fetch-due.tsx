import type { Asset } from '@nexus/actions/asset'
import type { Rail } from '@nexus/governance/contracts'
import { collect } from '@nexus/governance/rail/declared/treasury'
import { ActionButton } from '../actions/action-form.tsx'
import * as formats from '../words/formats.ts'
import { useRailWords } from './words.ts'

interface FetchDueProps {
  rail: Pick<Rail, 'id'>
  /** The pool or the round that holds the money. */
  from: string
  due: { assets: bigint; asset: Asset } | null
  changed: () => void
}

/** Moves what a pool or a round owes the rail into its treasury. It needs no vote. */
export function FetchDue({ rail, from, due, changed }: FetchDueProps) {
  const { say, locale } = useRailWords()
  return (
    <ActionButton
      action={collect}
      given={{ rail: `${rail.id}`, source: from }}
      button={due ? say('rail.fetch', { amount: formats.amount(locale, due.assets, due.asset) }) : ''}
      isOffered={due !== null}
      changed={changed}
    />
  )
}
