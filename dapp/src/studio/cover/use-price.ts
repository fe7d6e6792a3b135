import { useLayoutEffect, useRef, useState } from 'react'
import { compute } from '../compute.ts'
import type { CoverDraft, HistoryFile } from '../engine/draft.ts'
import type { Priced } from '../engine/pricing.ts'

export interface Price {
  /** The last result on this history and template. With an `error`, it is not that of the draft. */
  priced?: Priced | undefined
  error?: unknown
  isCurrent: boolean
}

interface Input {
  draft: CoverDraft
  history: HistoryFile | null
}

/** Prices each draft in the worker. Of those that come while it works, only the newest is priced. */
export function usePrice(draft: CoverDraft, history: HistoryFile | null): Price {
  const [result, setResult] = useState<Input & Omit<Price, 'isCurrent'>>()
  const isBusy = useRef(false)
  const opened = useRef<HistoryFile | null>(null)
  const isRelated = result?.history === history && result.draft.template === draft.template
  const isCurrent = isRelated && result.draft === draft
  const priced = isRelated ? result.priced : undefined
  async function price(file: HistoryFile): Promise<Priced> {
    if (opened.current !== file) await compute('open', file)
    opened.current = file
    return compute('price', draft)
  }
  // A plain effect would wait for the next frame.
  useLayoutEffect(() => {
    if (history === null || isCurrent || isBusy.current) return
    isBusy.current = true
    const finish = (outcome: Omit<Price, 'isCurrent'>) => {
      isBusy.current = false
      setResult({ draft, history, ...outcome })
    }
    price(history).then(
      fresh => finish({ priced: fresh }),
      error => finish({ priced, error }),
    )
  })
  return { priced, error: isRelated ? result.error : undefined, isCurrent }
}
