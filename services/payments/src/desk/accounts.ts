import type { AccountsDeps } from '../accounts/deps.ts'
import { bridgeSources, type Sources } from '../accounts/sources.ts'
import { bookNowMs } from '../store/calendar.ts'
import { connectPayouts } from './payouts.ts'
import { openPeople, requireProgramme } from './programme.ts'
import type { Visit } from './routes.ts'

/** @throws NexusError `no-such-page` */
export const openAccounts = (visit: Visit): AccountsDeps => ({
  store: visit.store,
  vault: openPeople(visit),
  currency: requireProgramme(visit).template.currency,
  nowMs: bookNowMs(visit.store, Date.parse(visit.at)),
})

export const openSources = (visit: Visit): Sources =>
  bridgeSources(requireProgramme(visit).bridge, async () => (await connectPayouts(visit.store, visit.settings)).network)
