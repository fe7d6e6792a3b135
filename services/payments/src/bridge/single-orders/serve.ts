import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import type { Head } from '@nexus/runtime/chain/chain'
import type { Blocks } from '@nexus/runtime/events/logs'
import { encodeFunctionData } from 'viem'
import type { Answers } from '../../formats/orders/answers.ts'
import { feedOf } from '../../formats/orders/order.ts'
import { listPaidDecisions } from '../../payouts/payout-decisions.ts'
import { recordTaken } from '../../policies/journal.ts'
import { readBondSeconds } from '../../store/onchain/contract.ts'
import { isFormerAccount } from '../../store/onchain/former-accounts.ts'
import { hasWork, type OpenedOrder } from '../../store/orders.ts'
import type { Admission, WaitCause } from '../admission.ts'
import { createBondCheck, depositReader } from '../bonds.ts'
import { askMembers } from '../committee.ts'
import type { Parts } from '../parts.ts'
import { sendDecisions } from '../payees/member-decisions.ts'
import { answerOrders } from './answer.ts'
import { createBatches } from './batches.ts'
import { createBook } from './follow.ts'
import { type OrderCallName, payOrders } from './pay.ts'

/** A bridge's work on FiatOrders, where each payment has its own calls. */
export function serveOrders(parts: Parts, admission: Admission) {
  const {
    config,
    own,
    store,
    chain,
    provider,
    registry,
    rail,
    guard,
    sender,
    submit,
    isUnderWay,
    transport,
    clock,
    log,
  } = parts
  const { chainId, fiatOrders, fromBlock } = config.chain
  const at = { chainId, registry: config.chain.registry }
  const feedId = feedOf(chainId, fiatOrders, provider)
  const { formerAccounts = [] } = config
  const formerFeeds = new Map(formerAccounts.map(one => [one, feedOf(chainId, fiatOrders, one)]))
  const isFormer = ({ order }: Pick<OpenedOrder, 'order'>) => isFormerAccount(config, order.provider)
  const book = createBook(chain, store, { address: fiatOrders, fromBlock, providers: [provider, ...formerAccounts] })
  const batches = createBatches({ store: own, sender, submitAlone: submit, to: fiatOrders })
  const checkBonds = createBondCheck({
    readDeposit: depositReader(chain, fiatOrders, provider),
    isUnmined: ({ orderId }) => batches.isUnmined(`markSent:${orderId}`),
  })
  const isCalled = (step: OrderCallName, { orderId }: OpenedOrder) => batches.has(`${step}:${orderId}`)
  let contract: { bondSeconds: number | undefined } | undefined

  async function ask(answers: Answers) {
    const orderIds = answers.answers.map(({ orderId }) => orderId)
    await sendDecisions(transport, config.members, listPaidDecisions(store, orderIds), config.chain.timeoutMs)
    return askMembers(transport, config.members, answers, config.chain.timeoutMs)
  }

  function call(functionName: OrderCallName, { orderId, order }: OpenedOrder): void {
    if (functionName !== 'releaseBond' && isFormer({ order })) return
    if (guard?.isIntact({ orderId, order }) === false) {
      log.error({ order: orderId }, "an order's terms were changed in the book")
      return
    }
    if (functionName === 'giveBack' && guard?.mayReturn(orderId) === false) {
      log.error({ order: orderId }, 'an order is not given back, because the provider has it and has not refused it')
      return
    }
    batches.add(`${functionName}:${orderId}`, () =>
      encodeFunctionData({ abi: fiatOrdersAbi, functionName, args: [order] }),
    )
  }

  return {
    /** @returns the last final block */
    async sync(head: Head, onFinal: (blocks: Blocks) => Promise<void>): Promise<bigint> {
      contract ??= { bondSeconds: await readBondSeconds(chain, fiatOrders) }
      await book.sync(head, onFinal)
      if (hasWork(store) || store.get("SELECT aep_id FROM answer_packs WHERE state = 'asking' LIMIT 1"))
        await registry.sync()
      return book.finalBlock()
    },
    async pay(head: Head) {
      const wanted = new Map<string, OpenedOrder>()
      const waiting: WaitCause[] = []
      const unread = await payOrders({
        ...admission,
        async verifyOrders(orders) {
          const kept = orders.filter(
            known => !isCalled('giveBack', known) && !(isFormer(known) && known.sentAt === null),
          )
          return guard ? guard.verifyOrders(kept) : kept
        },
        fresh: await book.fresh(head),
        log,
        nowSeconds: () => head.timestamp,
        bondSeconds: contract?.bondSeconds,
        call: (step, known) => (step === 'markSent' ? void wanted.set(known.orderId, known) : call(step, known)),
        isCalled,
        onWait: cause => waiting.push(cause),
      })
      const { backed, shortfalls } = await checkBonds([...wanted.values()].filter(known => !isFormer(known)))
      recordTaken(store, backed)
      for (const known of backed) call('markSent', known)
      batches.send()
      return { unread, waiting, shortfalls }
    },
    async answer(): Promise<void> {
      await answerOrders({
        store,
        registry,
        at,
        feedId,
        formerFeeds,
        rail,
        ask,
        submit,
        isUnderWay,
        call: batches.add,
        log,
        clock,
      })
      batches.send()
    },
  }
}
