import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import { isFinal } from '@nexus/chain/states'
import { isReportSignature } from '@nexus/evidence/relayer/signatures'
import type { Hex } from '@nexus/kit/canonical'
import { packAttestation, packHeader } from '@nexus/kit/report'
import type { Call } from '@nexus/runtime/calls'
import type { Log } from '@nexus/runtime/log'
import type { Configuration, Registry } from '@nexus/runtime/registry'
import type { Store } from '@nexus/runtime/sqlite'
import { jsonOf, type Transport } from '@nexus/runtime/transport'
import { encodeFunctionData } from 'viem'
import { type Answers, aepIdOf, proverOf, reportOf } from './answers.ts'
import { orderOf, ordersIn } from './book.ts'
import type { Rail } from './rail.ts'

/** A member's answer to a pack: its signature, or the orders whose answers it cannot confirm. */
export type Reply = { signature: Hex } | { unconfirmed: Hex[] }

export const packsMigration = `
  CREATE TABLE answer_packs (aep_id TEXT PRIMARY KEY, sequence INTEGER NOT NULL, answers TEXT NOT NULL, state TEXT NOT NULL) STRICT`

/** `asking` → `done`, once all its orders are answered; → `dropped` if members do not confirm it, or a ruling voids it. */
type PackState = 'asking' | 'done' | 'dropped'

export interface CommitteeDeps {
  store: Store
  registry: Pick<Registry, 'configuration' | 'latestSequence' | 'stateOf' | 'head'>
  at: { chainId: number; registry: Hex }
  /** Of the provider's answers. */
  feedId: Hex
  rail: Pick<Rail, 'ask'>
  /** Has all members look at answers. */
  ask(answers: Answers): Promise<Reply[]>
  submit(call: Call): void
  /** Whether a call waits for its transaction. */
  isUnderWay(key: string): boolean
  /** Has the contract of the orders called once for a key. */
  call(key: string, dataOf: () => Hex): void
  log: Log
}

export const packOf = (store: Store, aepId: Hex): Answers | undefined => {
  const row = store.get<{ answers: string }>('SELECT answers FROM answer_packs WHERE aep_id = ?', aepId)
  return row && (JSON.parse(row.answers) as Answers) // written by `propose`
}

/** Has the payment committee answer for what was paid, and brings final answers to the orders. Safe to repeat. */
export async function answerOrders(deps: CommitteeDeps): Promise<void> {
  const { store } = deps
  const open = store.all<{ aep_id: Hex }>("SELECT aep_id FROM answer_packs WHERE state = 'asking' ORDER BY sequence")
  let isAsking = false
  for (const { aep_id: aepId } of open) {
    const answers = packOf(store, aepId)
    if (answers && (await bringOn(deps, aepId, answers)) === 'none') isAsking = true
  }
  if (!isAsking) await propose(deps)
}

/** Proving all answers takes the square of their number. */
const MAX_ANSWERS = 500

async function propose({ store, registry, feedId, rail }: CommitteeDeps): Promise<void> {
  const head = registry.head()
  const paid = ordersIn(store, 'sent')
    .filter(({ isReported, aepId, paymentId }) => isReported && aepId === null && rail.ask(paymentId).kind === 'paid')
    .slice(0, MAX_ANSWERS)
  if (paid.length === 0 || !head) return
  const last = store.get<{ last: number | null }>('SELECT max(sequence) AS last FROM answer_packs')?.last ?? 0
  const answers: Answers = {
    feedId,
    sequence: Math.max(last, await registry.latestSequence(feedId)) + 1,
    from: head.timestamp - 86_400,
    to: head.timestamp,
    answers: paid.map(({ orderId }) => ({ orderId, isPaid: true })),
  }
  const aepId = aepIdOf(answers)
  store.atomically(() => {
    store.run(
      "INSERT INTO answer_packs (aep_id, sequence, answers, state) VALUES (?, ?, ?, 'asking')",
      ...[aepId, answers.sequence, JSON.stringify(answers)],
    )
    for (const { orderId } of paid) store.run('UPDATE fiat_orders SET aep_id = ? WHERE order_id = ?', aepId, orderId)
  })
}

/** @returns the state of the pack on chain */
async function bringOn(deps: CommitteeDeps, aepId: Hex, answers: Answers) {
  const { store, registry, call, log } = deps
  const end = (state: PackState) =>
    store.atomically(() => {
      store.run('UPDATE answer_packs SET state = ? WHERE aep_id = ?', state, aepId)
      if (state === 'dropped') store.run('UPDATE fiat_orders SET aep_id = NULL WHERE aep_id = ?', aepId)
    })
  const state = await registry.stateOf(aepId)
  if (state === 'none' && !(await anchor(deps, aepId, answers))) end('dropped')
  if (state === 'void') {
    log.error({ aepId }, 'a ruling voided answers on our orders: look what was wrong')
    end('dropped')
  }
  if (!isFinal(state)) return state
  const waiting = answers.answers.filter(({ orderId }) => orderOf(store, orderId)?.state === 'sent')
  const prove = proverOf(answers)
  for (const { orderId } of waiting) {
    const order = orderOf(store, orderId)?.order
    if (!order) continue
    call(`answer:${orderId}:${aepId}`, () =>
      encodeFunctionData({ abi: fiatOrdersAbi, functionName: 'answer', args: [order, prove(orderId)] }),
    )
  }
  if (waiting.length === 0) end('done')
  return state
}

/** @returns false if members see other answers than we do */
async function anchor(deps: CommitteeDeps, aepId: Hex, answers: Answers): Promise<boolean> {
  const { registry, at, ask, submit, isUnderWay, log } = deps
  const key = `anchor:${aepId}`
  const committee = registry.configuration()
  if (!committee || isUnderWay(key)) return true
  const { data, signatures, unconfirmed } = await anchorData(at, committee, answers, await ask(answers))
  if (data) submit({ key, to: at.registry, data })
  else log.info({ aepId, signatures, unconfirmed, quorum: committee.quorum }, 'too few members confirm the answers')
  return data !== null || unconfirmed === 0
}

/** Sends answers to all members at once. Who does not reply is left out. */
export async function askMembers(
  transport: Transport,
  members: readonly string[],
  answers: Answers,
  timeoutMs: number,
): Promise<Reply[]> {
  const body = new TextEncoder().encode(JSON.stringify(answers))
  const replies = await Promise.allSettled(
    members.map(member =>
      transport.request({ method: 'POST', url: `${member}/answers`, body, timeoutMs, mostBytes: 1_000_000 }),
    ),
  )
  return replies.flatMap(reply =>
    reply.status === 'fulfilled' && reply.value.status === 200 ? [jsonOf(reply.value) as Reply] : [],
  )
}

/** The call that puts answers on chain, or null if too few members signed. @param committee with addresses in small letters */
export async function anchorData(
  at: { chainId: number; registry: Hex },
  committee: Pick<Configuration, 'version' | 'quorum' | 'operators'>,
  answers: Answers,
  replies: readonly Reply[],
): Promise<{ data: Hex | null; signatures: number; unconfirmed: number }> {
  const report = reportOf(answers, committee.version)
  const signed = new Map<Hex, Hex>()
  for (const reply of replies)
    if ('signature' in reply)
      for (const operator of committee.operators)
        if (await isReportSignature(at, report, operator, reply.signature)) signed.set(operator, reply.signature)
  const unconfirmed = new Set(replies.flatMap(reply => ('unconfirmed' in reply ? reply.unconfirmed : []))).size
  if (signed.size < committee.quorum) return { data: null, signatures: signed.size, unconfirmed }
  const { signers, signatures } = packAttestation(committee.operators, new Map([...signed].slice(0, committee.quorum)))
  const args = [report.feedId, report.aepRoot, report.receiptsRoot, packHeader(report, signers), signatures] as const
  const data = encodeFunctionData({ abi: evidenceRegistryAbi, functionName: 'anchor', args })
  return { data, signatures: signed.size, unconfirmed }
}
