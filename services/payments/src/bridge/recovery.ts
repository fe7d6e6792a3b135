/** Gets back the money of payments whose provider is late or silent, or whose "paid" was false. */
import type { PlannedCall } from '@nexus/actions/planned-call'
import { parseConfig } from '@nexus/runtime/service/parse-config'
import { isHash } from 'viem'
import { answersSchema } from '../formats/orders/answers.ts'
import { findLines } from '../payouts/runs/find-lines.ts'
import { readRuns, requireRuns } from '../payouts/runs/view.ts'
import { readEach } from '../store/onchain/contract.ts'
import type { SenderNetwork } from '../store/onchain/known-orders.ts'
import { verdictPackSchema } from './runs/protocol.ts'
import { planUnpaidLines, planVerdict } from './runs/unpaid.ts'
import { planAnswers, planUnpaid } from './single-orders/unpaid.ts'

/**
 * Asks the payment committee to sign that payments were not made, and plans the call that anchors this.
 * @param ids of single orders of one provider, of lines of one run, or of one run for all its open lines
 * @returns `pack` for `planPack` @throws NexusError `wrong-order`, `no-committee`, `not-confirmed`
 */
export async function planDenial(
  network: SenderNetwork,
  ids: readonly string[],
  members: readonly string[],
): Promise<{ call: PlannedCall; pack: object; orders: number; signatures: number }> {
  const isSingle = (await readEach(network, 'progressOf', ids.filter(isHash))).some(([state]) => state !== 0)
  const view = isSingle ? undefined : await readRuns(network)
  const found = view && (await findLines(view, ids))
  if (view && found) {
    const { call, pack, lines, signatures } = await planUnpaidLines(network, view, found, members)
    return { call, pack, orders: lines, signatures }
  }
  const { call, answers, signatures } = await planUnpaid(network, ids, members)
  return { call, pack: answers, orders: answers.answers.length, signatures }
}

/** Plans the call that applies such a pack once it is final. @throws NexusError `bad-config`, `outdated` */
export async function planPack(
  network: SenderNetwork,
  json: unknown,
  file: string,
): Promise<{ calls: PlannedCall[]; orders: number }> {
  if (typeof json === 'object' && json && 'runId' in json)
    return planVerdict(network, await requireRuns(network), parseConfig(json, verdictPackSchema, file))
  return planAnswers(network, parseConfig(json, answersSchema, file))
}
