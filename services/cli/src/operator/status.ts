import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { type OperatorStatus, statusOf } from '@nexus/evidence/relayer/operator/status'
import { describeKeeping, describeNeed, isNeeded, type WitnessStatus } from '@nexus/evidence/relayer/witness'
import { formatNative } from '@nexus/runtime/chain/profiles'
import { atRiskText, lastSignatureText, listOmissions, measurementText } from '@nexus/runtime/unpaid/measuring'
import { loadGrids, readCoverName } from '../node/measuring.ts'
import { action } from '../shared/define.ts'
import { emit, listed, type Row, rows } from '../shared/output.ts'
import { configOptions } from './options.ts'

export const status = action({
  description:
    'Show the covers that an operator measures, the sum at risk, what it signed, refused and missed, and its balance. The relayer can be running or not.',
  example: '--config operator/relayer.json',
  options: configOptions,
  async run({ config, json }) {
    const settings = readRelayerConfig(config)
    const found = await statusOf(settings, { ...(await loadGrids()), readCoverName })
    emit(json === true, found, () => statusText(found, settings.chain.chainId))
  },
})

const MAX_WAITING = 10
const megabytes = (bytes: number) => `${(bytes / 1e6).toFixed(1)} MB`

function mirrorText(status: WitnessStatus, isMember: boolean): string {
  const { outbox, chainId, entries, owed } = status
  if (status.isEnded) return `the network has ended the mirror on chain ${chainId}, with the outbox ${outbox}`
  if (isMember) return `chain ${chainId}, outbox ${outbox}: ${entries} entries sent, ${owed} wait for this operator`
  if (isNeeded(status)) return `keep the relayer running: ${describeNeed(status)}`
  const done = `the mirror on chain ${chainId} needs no more signatures of this operator`
  const keeping = describeKeeping(status)
  return keeping ? `${done}, but ${keeping}` : done
}

function statusText(status: OperatorStatus, chainId: number): string {
  const { operator, balanceWei, committee, isRecovering, measuring, feeds, waiting, disk, bucket } = status
  const member = committee?.isMember ? 'in' : 'not in'
  const table: Row[] = feeds.map(({ feedId, covers, signed, refused, missed, latestSequence, unsignedUpTo }) => [
    'feed',
    [
      `${feedId}${covers.length > 0 ? ` (${covers.join('; ')})` : ''}: ${signed} signed, ${refused} refused, ${missed} missed, latest sequence ${latestSequence}`,
      ...(unsignedUpTo === null ? [] : [`signs after its peers up to ${unsignedUpTo}`]),
    ].join('; '),
  ])
  const covers = measuring.covers.map(
    ({ coverId, name, sumInsured, measurement }) =>
      `${name === null ? coverId : `${name} (${coverId})`}: ${sumInsured}, ${measurementText(measurement, measuring.readAt)}`,
  )
  const rest = waiting.length - MAX_WAITING
  return rows(`operator ${operator}`, [
    ['balance', formatNative(balanceWei, chainId)],
    ['committee', committee ? `${member} committee ${committee.version}` : 'there is none yet'],
    ...listed('mirrors', status.mirrors?.map(mirror => mirrorText(mirror, committee?.isMember === true)) ?? []),
    ['disk', `${disk.packs} packs, ${megabytes(disk.packBytes)}; database ${megabytes(disk.databaseBytes)}`],
    ...(bucket ? [['bucket', `${bucket.packs} packs, ${megabytes(bucket.packBytes)} at ${bucket.url}`] as const] : []),
    ...(isRecovering
      ? [['recovery', 'signs after its peers until the chain is final: docs/how-to/backup.md'] as const]
      : []),
    ['at risk', atRiskText(measuring)],
    ...listed('covers', [...(covers.length > 0 ? covers : ['none is open']), ...listOmissions(measuring)]),
    ['last signature', lastSignatureText(measuring)],
    ...table,
    ...listed('waiting', [
      ...waiting.slice(0, MAX_WAITING).map(pack => `${pack.aepId}, sequence ${pack.sequence}, for ${pack.for}`),
      ...(rest > 0 ? [`and ${rest} more`] : []),
    ]),
  ])
}
