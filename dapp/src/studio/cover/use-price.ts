import { useLayoutEffect, useRef, useState } from 'react'
import { compute } from '../compute.ts'
import type { CoverDraft, HistoryFile, PlaceDraft, View } from '../engine/draft.ts'
import type { Priced } from '../engine/pricing.ts'

export interface Price {
  /** The last result on this history and template. With an `error`, it is not that of the draft. */
  priced?: Priced | undefined
  error?: unknown
  /** Of a history with several. They are known also if the draft has no price. */
  stations: readonly PlaceDraft[]
  isCurrent: boolean
}

interface Input {
  draft: CoverDraft
  history: HistoryFile | null
  viewKey: string
}

/** Prices each draft in the worker. Of those that come while it works, only the newest is priced. */
export function usePrice(draft: CoverDraft, history: HistoryFile | null, view: View): Price {
  const [result, setResult] = useState<Input & Omit<Price, 'isCurrent'>>()
  const isBusy = useRef(false)
  const opened = useRef<HistoryFile | null>(null)
  const isRelated = result?.history === history && result.draft.template === draft.template
  const viewKey = JSON.stringify(view)
  const isCurrent = isRelated && result.draft === draft && result.viewKey === viewKey
  const stations = isRelated ? result.stations : []
  const priced = isRelated ? result.priced : undefined
  async function price(file: HistoryFile): Promise<Omit<Price, 'isCurrent'>> {
    let found = stations
    try {
      if (opened.current !== file) await compute('open', file)
      opened.current = file
      found = await compute('listStations', draft)
      return { stations: found, priced: await compute('price', draft, view) }
    } catch (error) {
      return { stations: found, priced, error }
    }
  }
  // A plain effect would wait for the next frame.
  useLayoutEffect(() => {
    if (history === null || isCurrent || isBusy.current) return
    isBusy.current = true
    void price(history).then(outcome => {
      isBusy.current = false
      setResult({ draft, history, viewKey, ...outcome })
    })
  })
  return { priced, stations, error: isRelated ? result.error : undefined, isCurrent }
}
