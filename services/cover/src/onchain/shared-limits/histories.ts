/** The evidence that `allot` must be shown: the full history of each part. */

import { type CheckpointCall, type ProductHistory, shortenWindows } from '@nexus/runtime/pools/checkpoints'
import type { PackListing } from '../pools/settle.ts'

/** `allot` sees the end of the season only in a last window without a marker. So many packs of each member still fit. */
const MAX_CLOSING_PACKS = 4

/** Joins the history of each product with those of its fallbacks. */
export function joinParts(products: readonly ProductHistory[]): PackListing[][] {
  const parts: PackListing[][] = []
  for (const { isFallback, windows } of products) {
    if (!isFallback) parts.push([])
    parts.at(-1)?.push(...windows.flat())
  }
  return parts
}

/** Uses the checkpoints that `settle` uses. @returns the histories, or a step that must be mined before you ask again */
export async function shortenParts(
  ...[reader, context, products]: Parameters<typeof shortenWindows>
): Promise<{ histories: PackListing[][]; step?: undefined } | { step: CheckpointCall; histories?: undefined }> {
  const { step, windows } = await shortenWindows(reader, context, products)
  if (step) return { step }
  const restored = products.map((product, n) => ({
    ...product,
    windows: product.windows.map((whole, index) => {
      const isClosing = !product.isFallback && index === product.windows.length - 1
      return isClosing && whole.length <= MAX_CLOSING_PACKS ? whole : (windows[n]?.[index] ?? whole)
    }),
  }))
  return { histories: joinParts(restored) }
}
