/** The words for expressions are large, so they load when a page first shows one. */
type SheetWords = typeof import('@nexus/cover/sheet/feed-words')

let loaded: SheetWords | null = null
let isAsked = false
const listeners = new Set<() => void>()

export const loadedSheetWords = (): SheetWords | null => loaded

export function onSheetWords(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** Null until they have come. The page then renders again. */
export function askSheetWords(): SheetWords | null {
  if (isAsked) return loaded
  isAsked = true
  import('@nexus/cover/sheet/feed-words').then(
    words => {
      loaded = words
      for (const listener of listeners) listener()
    },
    () => {
      isAsked = false
    },
  )
  return null
}
