/** Tells people of their duties by e-mail and webhook. */

import { governanceOf } from '@nexus/governance/contracts'
import { isForSeats, type WatchConfig } from '@nexus/governance/watch/config'
import { badContacts, type Contact, tryReadContacts } from '@nexus/governance/watch/contacts'
import { tryAgainError } from '@nexus/kit/errors'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import type { Finding } from '@nexus/runtime/alerts/journal'
import { createTeller } from '@nexus/runtime/alerts/teller'
import { failureCodeOf, heartbeatNotice, unreadableNotice } from '@nexus/runtime/alerts/watcher'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { isToldByNode } from '@nexus/runtime/node/config'
import { isOverQuota } from '@nexus/runtime/rpc/failures'
import { keccak256, toBytes } from 'viem'
import { memoized } from '../../directory/chain.ts'
import { type Snapshot, takeSnapshot } from '../snapshot/snapshot.ts'
import type { DutyCommands } from '../text.ts'
import { compose } from './compose.ts'
import { type Gathered, gatherForAlerts, gatherForContact, type Unread } from './gather.ts'
import { openDutyJournal } from './journal.ts'
import { listRecipients, type Recipient, targetOf } from './recipients.ts'

const HEARTBEAT_HOURS = { alerts: 24, contacts: 168 }
/** A mail server may block a sender who keeps trying an address that it refuses. */
const QUICK_TRIES = 3
const RETRY_MS = 300_000

/** Begins the IDs of messages, by which a receiver knows one that is sent again. @throws NexusError `no-governance` */
function senderOf({ manifest }: ChainReader, config: WatchConfig): string {
  const { seat, account, rail } = config
  return isForSeats(config)
    ? `nvm-${governanceOf(manifest).nvm}-${seat ?? 'all'}`
    : `watch-${keccak256(toBytes(`${manifest.registry} ${account} ${rail}`)).slice(2, 18)}`
}

/** @param open gives the chain for each look, so that a running watcher follows a new manifest */
export function openDutyWatch(
  chain: ChainReader,
  config: WatchConfig,
  commands: DutyCommands,
  open = async () => chain,
) {
  const { contactsFile, page: site } = config
  const sender = senderOf(chain, config)
  const journal = openDutyJournal(config.databaseFile)
  const failures = new Map<string, { count: number; atMs: number }>()
  let contacts: Contact[] = []

  /** While the file is broken, the last contacts stay. @returns its problems */
  function reloadContacts(): string[] {
    if (!contactsFile) return []
    const read = tryReadContacts(contactsFile)
    if (read.isWhole) contacts = read.contacts
    return read.problems
  }

  function ownNews({ contact }: Recipient, unread: readonly Unread[]): Finding[] {
    const hours = config.heartbeatHours ?? HEARTBEAT_HOURS[contact ? 'contacts' : 'alerts']
    const items = new Map(unread.map(({ item, code }) => [item, unreadableNotice(item, code)]))
    const notices = [...items].flatMap(([item, notice]) =>
      !contact && item === 'the chain' && isOutage(unread) && isToldByNode(config.alerts) ? [] : notice,
    )
    return [...notices, ...(hours > 0 ? [heartbeatNotice(hours, items.size)] : [])]
  }

  /** @returns whether all has left */
  async function deliver({ key, contact, channels }: Recipient): Promise<boolean> {
    const failed = failures.get(key) ?? { count: 0, atMs: 0 }
    if (contact && failed.count >= QUICK_TRIES && Date.now() - failed.atMs < RETRY_MS) return false
    const firstWaiting = () => channels.map(({ name }) => journal.waiting(name)[0]?.id ?? '').join('')
    const tell = createTeller(journal, channels, { sender, pauseSeconds: 0 })
    for (let before = ''; before !== firstWaiting() && firstWaiting() !== '';) {
      before = firstWaiting()
      await tell(Math.floor(Date.now() / 1_000))
    }
    if (firstWaiting() === '') failures.delete(key)
    else failures.set(key, { count: failed.count + 1, atMs: Date.now() })
    return !failures.has(key)
  }

  function notToldNotice({ label, channels: [channel] }: Recipient): Finding {
    const cause = listAlarms().find(({ code, subject }) => code === 'not-told' && subject === channel?.name)?.message
    const message = `Warning: the watcher cannot reach ${label} (${cause}). It keeps trying. Tell them another way, and check their contact.`
    return { kind: 'not-told', subject: `${channel?.name}`, message }
  }

  async function gatherAll(recipients: readonly Recipient[]): Promise<[Snapshot | undefined, Gathered[]]> {
    try {
      const snapshot = await takeSnapshot(await open())
      const once = memoized<Gathered>()
      const gather = ({ contact }: Recipient) =>
        contact
          ? once(targetOf(contact), () => gatherForContact(snapshot, contact, commands, site))
          : gatherForAlerts(snapshot, config, commands)
      return [snapshot, await Promise.all(recipients.map(gather))]
    } catch (error) {
      const unread = [{ item: 'the chain', code: failureCodeOf(error), error }]
      return [undefined, recipients.map(() => ({ duties: [], news: [], unread }))]
    }
  }

  return {
    /** Sends what it can. @throws NexusError `not-told`, `bad-contacts`, or the first error of reading, so that the caller tries again */
    async look(): Promise<void> {
      const problems = reloadContacts()
      const recipients = listRecipients(config, contacts)
      const [own, ...others] = recipients
      const [snapshot, gathered] = await gatherAll(recipients)
      const ofFile = problems.map(problem => ({ item: `its contacts, ${problem}`, code: 'bad-contacts' }))
      const unread: Unread[] = [...gathered.flatMap(one => one.unread), ...ofFile]
      const entryFor = async (to: Recipient, found: Gathered, more: readonly Finding[]) =>
        [
          to,
          await compose({ journal, snapshot, site, commands }, to, { ...found, news: [...found.news, ...more] }),
        ] as const
      const entries = recipients.flatMap((to, n) =>
        gathered[n] ? entryFor(to, gathered[n], ownNews(to, to === own ? unread : gathered[n].unread)) : [],
      )
      journal.record(await Promise.all(entries))

      const [isOwnTold, ...areTold] = await Promise.all(recipients.map(deliver))
      const silent = others.filter((_, n) => !areTold[n])
      const news = silent.map(notToldNotice)
      const notices = news.filter(one => !journal.isTold(own, one))
      journal.record([[own, { notices, news, duties: new Map(), isComplete: false }]])
      if (isOwnTold && notices.length > 0) await deliver(own)
      journal.forget(unread.length === 0)

      const ownSilent = own.channels.map(({ name }) => name).filter(name => journal.waiting(name).length > 0)
      const channels = [...ownSilent, ...silent.map(({ label }) => label)]
      if (channels.length > 0) {
        const ways = [...ownSilent.map(name => `by ${name}`), ...silent.map(({ label }) => `for ${label}`)]
        throw tryAgainError('not-told', `a message did not leave ${ways.join(' and ')}: check its settings`, {
          channels,
        })
      }
      if (problems.length > 0) throw badContacts(`${contactsFile}`, problems)
      const [first] = unread
      if (first)
        throw (
          unread.find(one => one.error)?.error ??
          tryAgainError('read-failed', `cannot read ${first.item} (${first.code})`)
        )
    },
    close: journal.close,
  }
}

/** A node finds these failures by its own check of the endpoints. */
const isOutage = (unread: readonly Unread[]): boolean =>
  unread.every(({ code, error }) => code === 'chain-unavailable' || (error instanceof Error && isOverQuota(error)))
