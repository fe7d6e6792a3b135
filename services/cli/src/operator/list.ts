import { hasEvidenceBonds } from '@nexus/chain/frozen'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { type OperatorRecord, operatorRecords } from '@nexus/payout/reconstruct/operator-records'
import { currentCommittees, readClosedVersions } from '@nexus/staking/committee/committees'
import { readBondLedger } from '@nexus/staking/operator-bonds/ledger'
import { listSlashingReports } from '@nexus/staking/operator-bonds/slashing-report'
import { slashedRows } from '../dispute/slashing-text.ts'
import { rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'

/** `isClosed`: its committee is closed, and no successor has started. */
type Listed = OperatorRecord & { isClosed?: boolean }

export const list = query({
  description:
    'List the operators of this chain: what each signed and missed, how much of it was disputed or ruled void, and bonds it lost. Each slashing follows, with who got the money. All of it is read from the chain.',
  example: '--rpc $RPC_URL --manifest manifest.json',
  async read(_, network) {
    const [records, [committee], closed] = await Promise.all([
      operatorRecords(network),
      currentCommittees(network),
      readClosedVersions(network),
    ])
    const isClosed = committee !== undefined && closed.has(committee.configVersion)
    const operators = records.map(
      (record): Listed => (isClosed && record.isInForce ? { ...record, isInForce: false, isClosed } : record),
    )
    const hasSlashings = hasEvidenceBonds(network.manifest) && records.some(({ slashedBonds }) => slashedBonds > 0)
    const slashings = hasSlashings ? await listSlashingReports(network, await readBondLedger(network)) : undefined
    return { operators, ...(slashings && { slashings }) }
  },
  text: ({ operators, slashings = [] }) =>
    [
      ...operators.map(recordText),
      ...slashings.map(slashed => rows(`Bonds of committee ${slashed.version}`, slashedRows({ slashed }))),
    ].join('\n\n') || 'no committee has started yet',
})

function recordText({ operator, isInForce, isClosed, since, servedSeconds, ...counts }: Listed): string {
  const { signed, missed, takenOver, disputed, voided, slashedBonds } = counts
  return rows(operator, [
    [
      'in office',
      `${isInForce ? 'yes' : isClosed ? 'no (its committee is closed)' : 'no'}, ${Math.floor(servedSeconds / DAY)} days since ${formatUtcSeconds(since)}`,
    ],
    ['signed', `${signed}, of which ${disputed} disputed and ${voided} void`],
    ['missed', `${missed}: others signed; this does no harm while a quorum signs`],
    ...(takenOver > 0 ? [['taken over', `${takenOver} of those missed were its turn to send`] as const] : []),
    ...(slashedBonds > 0 ? [['bonds lost', `${slashedBonds}`] as const] : []),
  ])
}
