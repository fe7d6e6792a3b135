import { LEFT_OUT, stationsLeftOut } from '@nexus/evidence/aep/left-out'
import { openPack } from '@nexus/evidence/aep/pack'
import { unzipPack } from '@nexus/evidence/aep/zip'
import type { Hex } from '@nexus/kit/canonical'
import { verificationError } from '@nexus/kit/errors'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { EvidenceConfig } from '@nexus/runtime/alerts/config'
import { jsonOf, type Transport } from '@nexus/runtime/http/transport'
import { hash } from '@nexus/runtime/service/config'
import { z } from 'zod'
import type { DeviceConfig } from '../config.ts'
import type { Finding } from './findings.ts'

const listSchema = z.looseObject({
  packs: z.array(z.looseObject({ position: z.int().positive(), aepId: hash, feedId: hash })).max(1_000),
})
const windowSchema = z.looseObject({ to: z.int() })

/** An index is known some days after its window. */
const LOOK_BACK_SECONDS = 14 * 86_400
const LOOK_EVERY_SECONDS = 600
const TIMEOUT_MS = 60_000
const MAX_PACK_BYTES = 128 * 1_024 ** 2

/** @returns a function that tells for which days an index was lately computed without one of the devices */
export function createEvidenceCheck(
  { transport, devices }: { transport: Transport; devices: readonly DeviceConfig[] },
  { operator, feeds }: EvidenceConfig,
): (now: number) => Promise<Finding[]> {
  const names = new Map(devices.map(({ id, name }) => [id, name]))
  let found: { at: number; finding: Finding }[] = []
  let position = 0
  let lookedAt = 0

  const get = async (path: string, mostBytes = 1_000_000) => {
    const answer = await transport.request({
      method: 'GET',
      url: `${operator}${path}`,
      timeoutMs: TIMEOUT_MS,
      mostBytes,
    })
    if (answer.status === 200) return answer
    throw verificationError('no-evidence', `${operator}${path} answered ${answer.status}: is it an operator?`)
  }

  async function look(now: number): Promise<void> {
    for (;;) {
      const { packs } = listSchema.parse(jsonOf(await get(`/packs?since=${position}`)))
      if (packs.length === 0) return
      for (const { aepId, feedId, position: next } of packs) {
        if (feeds.includes(feedId)) found.push(...(await findingsOf(aepId, now)))
        position = next
      }
    }
  }

  async function findingsOf(aepId: Hex, now: number) {
    const { to } = windowSchema.parse(jsonOf(await get(`/packs/${aepId}/outcome`)))
    if (to < now - LOOK_BACK_SECONDS) return []
    const pack = openPack(unzipPack((await get(`/packs/${aepId}.zip`, MAX_PACK_BYTES)).bytes))
    if (pack.aepId !== aepId) throw verificationError('pack-differs', `${operator} sent another pack as ${aepId}`)
    return stationsLeftOut(pack).flatMap(({ date, reason, devices: loggers }) => {
      const name = loggers.flatMap(id => names.get(id) ?? [])[0]
      if (name === undefined) return []
      const message = `${name}: the index of ${date} was computed without it, because ${LEFT_OUT[reason]} (evidence ${aepId})`
      return [{ at: to, finding: { kind: 'left-out', subject: `${name} ${date}`, message } }]
    })
  }

  return async now => {
    if (now - lookedAt >= LOOK_EVERY_SECONDS) {
      lookedAt = now
      try {
        await look(now)
        clearAlarm('no-evidence', operator)
      } catch (error) {
        const message = `nobody knows whether an index left a station out: ${error instanceof Error ? error.message : error}`
        raiseAlarm({ code: 'no-evidence', subject: operator, message })
      }
    }
    found = found.filter(({ at }) => at >= now - LOOK_BACK_SECONDS)
    return found.map(({ finding }) => finding)
  }
}
