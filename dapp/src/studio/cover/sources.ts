import { askNode } from '@nexus/cover/studio/client'
import { useSuite } from '../../chain/suite.tsx'
import { useRead } from '../../ui/read.ts'

/** What the site's node reads. Null if the site has none. */
export function useSources() {
  const { studioNodes } = useSuite().config
  return useRead('studio sources', async () => (studioNodes.length > 0 ? askNode(studioNodes, 'sources', {}) : null))
}
