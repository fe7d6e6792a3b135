import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { type OperatorRecord, operatorRecords } from '@nexus/payout/reconstruct/operator-records'
import { rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'

export const list = query({
  description:
    'List the operators of this chain: what each signed and missed, how much of it was disputed or ruled void, and bonds it lost. All of it is read from the chain.',
  example: '--rpc $RPC_URL --manifest manifest.json',
  read: (_, network) => operatorRecords(network),
  json: operators => ({ operators }),
  text: operators => operators.map(recordText).join('\n\n') || 'no committee has started yet',
})

function recordText({ operator, isInForce, since, servedSeconds, ...counts }: OperatorRecord): string {
  const { signed, missed, takenOver, disputed, voided, slashedBonds } = counts
  return rows(operator, [
    [
      'in office',
      `${isInForce ? 'yes' : 'no'}, ${Math.floor(servedSeconds / DAY)} days since ${formatUtcSeconds(since)}`,
    ],
    ['signed', `${signed}, of which ${disputed} disputed and ${voided} void`],
    ['missed', `${missed}: others signed; this does no harm while a quorum signs`],
    ...(takenOver > 0 ? [['taken over', `${takenOver} of those missed were its turn to send`] as const] : []),
    ...(slashedBonds > 0 ? [['bonds lost', `${slashedBonds}`] as const] : []),
  ])
}
