import type { Hex } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { useRead } from '../ui/read.ts'

/** The shop that sells a cover for mobile money. A site without shops loads none of their code. */
export function useShop(coverId: Hex | undefined) {
  const suite = useSuite()
  const isPossible = coverId !== undefined && suite.config.shops.length > 0
  const { data, error } = useRead(`shop of ${coverId}`, async () =>
    isPossible ? (await import('./client.ts')).findShop(suite, coverId) : null,
  )
  return { shop: data ?? null, isLoading: isPossible && data === undefined && !error, isUnreachable: Boolean(error) }
}
