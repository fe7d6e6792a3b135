import { channelsOf } from '@nexus/runtime/alerts/channels'
import { lookUntilStopped } from '@nexus/runtime/alerts/telling'
import { openWatcher } from '@nexus/runtime/alerts/watcher'
import { keccak256, toBytes } from 'viem'
import { governanceOf } from '../contracts.ts'
import { findComplaintNotices } from './complaints.ts'
import type { WatchConfig } from './config.ts'
import { findHearingNotices } from './hearings.ts'
import { noticesOf } from './notices.ts'
import { findConsentNotices, findRailNotices } from './rail.ts'
import { readWatched } from './read.ts'

type Chain = Parameters<typeof readWatched>[0]

/** Tells people of decisions, hearings, complaints and a rail's proposals, each thing once. @returns what looks once more, and what ends it */
export function openWatch(chain: Chain, config: WatchConfig) {
  const { alerts, seat, account, rail, page, databaseFile, heartbeatHours } = config
  const isForInstitutions = seat !== undefined || (account === undefined && rail === undefined)
  const channels = channelsOf(alerts, seat === undefined ? 'Nexus' : `Nexus, seat ${seat}`)
  const sender = isForInstitutions
    ? `nvm-${governanceOf(chain.manifest).nvm}-${seat ?? 'all'}`
    : `watch-${keccak256(toBytes(`${chain.manifest.registry} ${account} ${rail}`)).slice(2, 18)}`
  return openWatcher({ databaseFile, channels, sender, heartbeatHours }, async readItem => {
    const watched = isForInstitutions ? await readWatched(chain, readItem) : null
    const ofInstitutions = watched ? noticesOf(watched, { seat, page }) : []
    const hearings = watched ? await findHearingNotices(chain, { seat, page }, readItem, watched.decisions) : []
    const consents = isForInstitutions ? await findConsentNotices(chain, readItem) : []
    const ofAccount = account ? await findComplaintNotices(chain, account, readItem) : []
    const ofRail = rail ? await readItem(`rail ${rail}`, () => findRailNotices(chain, rail, readItem)) : []
    return [...ofInstitutions, ...hearings, ...consents, ...ofAccount, ...(ofRail ?? [])]
  })
}

/** Looks again and again until the process is told to stop. */
export const runWatch = (chain: Chain, config: WatchConfig): Promise<void> =>
  lookUntilStopped('nvm-watch', config.lookSeconds, openWatch(chain, config))
