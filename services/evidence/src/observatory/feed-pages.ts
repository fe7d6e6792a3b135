/** Tells the operator of a feed whose API nears the most pages that are followed. Beyond them no period is measured. */
import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import { createAlarmGroup } from '@nexus/runtime/alarms/group'
import type { NamedInput } from '../packs/compute.ts'
import { countPages, describeManyPages, MAX_PAGES } from '../packs/paging.ts'
import type { Job } from './config.ts'

/** @returns a function that passes on what was obtained for a period. The newest one of a feed decides its alarm */
export function watchFeedPages() {
  const setNearLimit = createAlarmGroup('feed-many-pages')
  const newest = new Map<Hex, { to: number; message: string | undefined }>()
  function note({ name, feedId, window: { to }, repeats }: Job, pages: number): void {
    if (!repeats || to < (newest.get(feedId)?.to ?? 0)) return
    const problem = describeManyPages(pages)
    newest.set(feedId, { to, message: problem && `${name}: ${problem}` })
    setNearLimit([...newest].flatMap(([subject, { message }]) => (message ? { subject, message } : [])))
  }
  return async <Inputs extends readonly NamedInput[]>(job: Job, obtaining: Promise<Inputs>): Promise<Inputs> => {
    try {
      const inputs = await obtaining
      note(job, countPages(inputs))
      return inputs
    } catch (error) {
      if (error instanceof NexusError && error.code === 'too-many-pages') note(job, MAX_PAGES + 1)
      throw error
    }
  }
}
