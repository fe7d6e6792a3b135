import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'

/** @returns a function that picks the tasks whose feed has other anchors than at its last call */
export function watchNewAnchors(store: Store, feedOf: (id: string) => Hex): (ids: readonly string[]) => string[] {
  const seen = new Map<Hex, string>()
  function hasNews(feedId: Hex): boolean {
    const mark = JSON.stringify(store.get('SELECT count(*), max(block_number) FROM anchors WHERE feed_id = ?', feedId))
    const isNew = seen.get(feedId) !== mark
    seen.set(feedId, mark)
    return isNew
  }
  return ids => [...Map.groupBy(ids, feedOf)].flatMap(([feedId, group]) => (hasNews(feedId) ? group : []))
}
