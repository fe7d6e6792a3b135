/** The gifts that a donor has chosen. They last as long as the tab, so that she can read about a project before she gives. */
import { MAX_GIFT } from '@nexus/funding/chain/gift'
import { useMemo, useState } from 'react'
import { assetsIn } from '../ui/amount.tsx'
import { useDeferred } from '../ui/use-deferred.ts'
import { useOwnAccount } from '../wallet/account.ts'
import { useEstimates } from './cocm/use-estimates.ts'
import type { RoundState } from './read.ts'

interface Stored {
  /** By its number in the round. */
  token: number
  /** Amounts with a decimal point, by the number of the project. */
  typed: Readonly<Record<number, string>>
}

const EMPTY: Stored = { token: 0, typed: {} }

function load(key: string): Stored {
  try {
    return { ...EMPTY, ...JSON.parse(sessionStorage.getItem(key) ?? '{}') }
  } catch {
    return EMPTY
  }
}

export function useBasket({ description, round, asset: own, tokens, isEarly }: RoundState, isOpen: boolean) {
  const key = `nexus.basket.${round.address.toLowerCase()}`
  const [stored, setStored] = useState(() => load(key))
  function change(part: Partial<Stored>): void {
    const next = { ...stored, ...part }
    setStored(next)
    try {
      sessionStorage.setItem(key, JSON.stringify(next))
    } catch {
      // The browser allows no storage, so the basket lasts as long as this page.
    }
  }
  const { token, typed } = stored
  const asset = tokens[token] ?? own
  const account = useOwnAccount() ?? undefined
  /** Base units of `asset`, by project. */
  const gifts: ReadonlyMap<number, bigint> = useMemo(() => {
    const entries = (isOpen ? round.projects : []).flatMap(({ projectId, status }) => {
      const assets = assetsIn(typed[projectId] ?? '', asset)
      return assets !== null && assets <= MAX_GIFT && status === 'accepted' ? [[projectId, assets] as const] : []
    })
    return new Map(entries)
  }, [typed, round, asset, isOpen])
  // A large round takes longer to compute than a key press.
  const counted = useDeferred(useMemo(() => ({ gifts, token }), [gifts, token]))
  const request = useMemo(() => {
    // A project may have left the round since the amount was typed.
    const donations = [...counted.gifts]
      .filter(([projectId]) => description.projects[projectId]?.status === 'accepted')
      .map(([projectId, assets]) => ({ projectId, token: counted.token, assets }))
    return { donations, mode: 'add', account } as const
  }, [counted, account, description])
  const estimates = useEstimates(isEarly ? null : description, request)
  const total = [...gifts.values()].reduce((sum, assets) => sum + assets, 0n)
  return { token, asset, typed, gifts, total, estimates, change }
}

export type Basket = ReturnType<typeof useBasket>
