/** The notices of the settings `seat`, `account` and `rail`. Webhooks and stored databases rely on their kinds and subjects. */
import { channelsOf } from '@nexus/runtime/alerts/channels'
import type { Finding } from '@nexus/runtime/alerts/journal'
import { lookUntilStopped } from '@nexus/runtime/alerts/telling'
import { openWatcher, type ReadItem } from '@nexus/runtime/alerts/watcher'
import { keccak256, toBytes } from 'viem'
import { governanceOf } from '../../contracts.ts'
import type { WatchConfig } from '../../watch/config.ts'
import { findHearingNotices } from '../../watch/hearings.ts'
import { findRailNotices } from '../../watch/rail.ts'
import { findComplaintNotices } from './complaints.ts'
import { findConsentNotices } from './consents.ts'
import { noticesOf } from './notices.ts'
import { readWatched } from './read.ts'

type Chain = Parameters<typeof readWatched>[0]

export const isForInstitutions = ({ seat, account, rail, contactsFile }: WatchConfig): boolean =>
  seat !== undefined || (account === undefined && rail === undefined && contactsFile === undefined)

/** Begins the IDs of messages. @throws NexusError `no-governance` */
export function senderOf({ manifest }: Chain, config: WatchConfig): string {
  const { seat, account, rail } = config
  return isForInstitutions(config)
    ? `nvm-${governanceOf(manifest).nvm}-${seat ?? 'all'}`
    : `watch-${keccak256(toBytes(`${manifest.registry} ${account} ${rail}`)).slice(2, 18)}`
}

export const ownChannelsOf = ({ alerts, seat }: WatchConfig) =>
  channelsOf(alerts, seat === undefined ? 'Nexus' : `Nexus, seat ${seat}`)

export async function findReleasedNotices(chain: Chain, config: WatchConfig, readItem: ReadItem): Promise<Finding[]> {
  const { seat, account, rail, page } = config
  const watched = isForInstitutions(config) ? await readWatched(chain, readItem) : null
  const ofInstitutions = watched ? noticesOf(watched, { seat, page }) : []
  const hearings = watched ? await findHearingNotices(chain, { seat, page }, readItem, watched.decisions) : []
  const consents = watched ? await findConsentNotices(chain, readItem) : []
  const ofAccount = account ? await findComplaintNotices(chain, account, readItem) : []
  const ofRail = rail ? await readItem(`rail ${rail}`, () => findRailNotices(chain, rail, readItem)) : []
  return [...ofInstitutions, ...hearings, ...consents, ...ofAccount, ...(ofRail ?? [])]
}

/** Tells these notices alone, each once. @returns what looks once more, and what ends it */
export function openWatch(chain: Chain, config: WatchConfig) {
  const { databaseFile, heartbeatHours } = config
  const options = { databaseFile, channels: ownChannelsOf(config), sender: senderOf(chain, config), heartbeatHours }
  return openWatcher(options, readItem => findReleasedNotices(chain, config, readItem))
}

/** Looks again and again until the process is told to stop. */
export const runWatch = (chain: Chain, config: WatchConfig): Promise<void> =>
  lookUntilStopped('nvm-watch', config.lookSeconds, openWatch(chain, config))
