import { formatUtcSeconds } from '@nexus/kit/time'
import { listAlarms } from '@nexus/runtime/alarms'
import { channelsOf } from '@nexus/runtime/alerts/channels'
import type { AlertsConfig } from '@nexus/runtime/alerts/config'
import { openJournal } from '@nexus/runtime/alerts/journal'
import { createTeller } from '@nexus/runtime/alerts/teller'
import { fullestDisk, isFull } from '@nexus/runtime/disk'
import type { Store } from '@nexus/runtime/sqlite'
import type { Transport } from '@nexus/runtime/transport'
import type { DeviceConfig } from '../config.ts'
import type { Spool } from '../spool.ts'
import { createEvidenceCheck } from './evidence.ts'
import { type Finding, findingsIn, LOOK_BACK_SECONDS } from './findings.ts'

interface WatchDeps {
  store: Store
  spool: Spool
  devices: readonly DeviceConfig[]
  transport: Transport
  /** Begins the ids of messages. */
  sender: string
}

/** Alarms of the bridge itself that somebody has to look after. Others are about single messages, which anyone could send. */
const TOLD_ALARMS = [
  'clock',
  'not-taken',
  'not-sent',
  'stick',
  'modbus',
  'held',
  'impossible',
  'files',
  'missing-frame',
  'missing-field',
  'uplink-time',
  'lost-rain',
  'output',
  'warning',
]
/** The sender's clock, as the receiver sees it. */
const MAX_AHEAD_SECONDS = 60
const JUMP_SHOWN_SECONDS = 86_400

/** @returns a function that looks at everything once, and tells what is new or over */
export function createWatch(deps: WatchDeps, config: AlertsConfig): (now: number) => Promise<void> {
  const channels = channelsOf(config)
  const journal = openJournal(
    deps.store,
    channels.map(({ name }) => name),
  )
  const tell = createTeller(journal, channels, { sender: deps.sender, pauseSeconds: config.pauseSeconds })
  const inReadings = createReadingsCheck(deps, config)
  const inEvidence = config.evidence ? createEvidenceCheck(deps, config.evidence) : async () => []
  return async now => {
    journal.update([...inReadings(now), ...inBridge(), ...(await inEvidence(now))], now)
    await tell(now)
  }
}

function inBridge(): Finding[] {
  const disk = fullestDisk()
  return [
    ...listAlarms()
      .filter(({ code }) => TOLD_ALARMS.includes(code))
      .map(({ code, subject, message }) => ({ kind: code, subject, message })),
    ...(disk && isFull(disk)
      ? [{ kind: 'disk', subject: 'bridge', message: 'the disk is full: nothing new is accepted. Free some space' }]
      : []),
  ]
}

/** Readings dated before a jump may have a wrong time, also when the clock is right again. */
function jumpIn(spool: Spool, id: DeviceConfig['id'], name: string, last: number): Finding[] {
  const jump = spool.jumpOf(id, MAX_AHEAD_SECONDS)
  if (!jump || jump.at < last - JUMP_SHOWN_SECONDS) return []
  const message = `${name}: its clock jumped by ${jump.seconds} s before ${formatUtcSeconds(jump.at)}: check the times of earlier readings`
  return [{ kind: 'clock-jump', subject: name, message }]
}

/** Looks only at devices that have sent something since the last time. */
function createReadingsCheck({ spool, devices }: WatchDeps, { silentSeconds, lowBattery }: AlertsConfig) {
  const known = new Map<string, { sequence: number; findings: Finding[] }>()
  return (now: number): Finding[] =>
    devices.flatMap(({ id, name }) => {
      const { sequence, at } = spool.headOf(id)
      if (sequence === 0) return [] // not in service yet
      let last = known.get(id)
      if (last?.sequence !== sequence) {
        const recent = spool.readingsSince(id, at - LOOK_BACK_SECONDS)
        last = { sequence, findings: [...findingsIn(name, recent, lowBattery), ...jumpIn(spool, id, name, at)] }
        known.set(id, last)
      }
      const ahead = spool.arrivalOf(id)?.aheadSeconds ?? 0
      return [
        ...last.findings,
        ...(now - at > silentSeconds
          ? [{ kind: 'silent', subject: name, message: `${name}: no readings for ${Math.floor((now - at) / 3_600)} h` }]
          : []),
        ...(Math.abs(ahead) > MAX_AHEAD_SECONDS
          ? [
              {
                kind: 'clock',
                subject: name,
                message: `${name}: its clock is ${Math.abs(ahead)} s ${ahead > 0 ? 'ahead' : 'behind'}`,
              },
            ]
          : []),
      ]
    })
}
