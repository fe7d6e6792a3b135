/** The texts of a batch of orders. */
import { type CoverDescription, describeCover } from '@nexus/cover/onchain/pools/describe-cover'
import { coverPoolsOf, isCoverId, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { reading } from '@nexus/cover/onchain/reading'
import { readEvents } from '@nexus/runtime/events'
import type { Deliver } from '@nexus/runtime/notify/sms'
import type { Hex } from 'viem'
import { readInbox } from '../fiat-bridge/contract.ts'
import type { Network } from '../fiat-bridge/known-orders.ts'
import type { OpenVault } from '../fiat-bridge/vault.ts'
import { TEXT_SUFFIX, type TextRequest, textPaid } from '../paid-texts.ts'
import { describeTriggers } from '../sms/cover.ts'
import { deliverOnce, orderTextId } from '../sms/order-outbox.ts'
import { createVoice } from '../sms/phrases.ts'
import { languageOf } from '../sms/text.ts'
import { readOrders } from './chain.ts'
import type { PayoutDeps } from './follow.ts'

/** @returns a function that finds the covers behind an order: those that paid into her account since her last order that did not come back */
async function coverFinder(network: Network): Promise<(orderId: Hex) => Promise<CoverDescription[]>> {
  const { client, manifest } = network
  if (!manifest.contracts?.['CoverPools']) return async () => []
  const orders = await readOrders(network)
  const byRecipient = Map.groupBy(orders.values(), ({ order }) => order.recipientId)
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const events = await reading(() =>
    readEvents(client, { ...coverPoolsOf(manifest), eventName: 'Collected', fromBlock, strict: true } as const),
  )
  const byInbox = Map.groupBy(
    events.filter(({ args }) => isCoverId(args.id)),
    ({ args }) => args.to,
  )
  const described = new Map<bigint, Promise<CoverDescription>>()
  const describe = (id: bigint) => {
    const cover = described.get(id) ?? describeCover(network, tokenIdText(id))
    described.set(id, cover)
    return cover
  }
  return async orderId => {
    const own = orders.get(orderId)
    if (!own) return []
    const { recipientId, asset, assets } = own.order
    const before = byRecipient
      .get(recipientId)
      ?.findLast(one => one.blockNumber < own.blockNumber && one.state !== 'returned' && one.order.asset === asset)
    const payouts = (byInbox.get(await readInbox(network, recipientId)) ?? []).filter(
      ({ blockNumber }) => blockNumber > (before?.blockNumber ?? -1n) && blockNumber <= own.blockNumber,
    )
    // Anyone can send her a crumb of another cover. Only one that gave a tenth of this order, in its token, is named.
    const ids = [...Map.groupBy(payouts, ({ args }) => args.id)]
      .filter(([, some]) => some.reduce((sum, { args }) => sum + args.assets, 0n) * 10n >= assets)
      .map(([id]) => id)
    return (await Promise.all(ids.map(describe))).filter(({ pool }) => pool.asset.address === asset)
  }
}

/**
 * Texts those who are paid, as for a list, and adds the triggers and readings of their covers.
 * @throws the first error of a cover that cannot be read, after the other people are texted
 */
export async function textPayouts(
  { store, vault, network }: PayoutDeps & { vault: OpenVault },
  number: number,
  request: TextRequest,
): Promise<void> {
  const due = store.all<{ id: string; orderId: Hex; language: string }>(
    `SELECT payments.id, orderId, language FROM payout_orders JOIN payments ON payments.id = paymentId
     LEFT JOIN sms ON sms.id = payments.id || '${TEXT_SUFFIX}'
     WHERE batch = ? AND payments.state = 'paid' AND (sms.state IS NULL OR sms.state = 'asked')`,
    number,
  )
  if (due.length === 0) return
  const findCovers = await coverFinder(network)
  const texts = new Map<string, { id: string; reasons: string[] }>()
  const errors: unknown[] = []
  for (const { id, orderId, language } of due) {
    const voice = createVoice(languageOf(language) ?? languageOf(request.wording.language ?? '') ?? 'en')
    const covers = await findCovers(orderId).catch(error => void errors.push(error))
    const reasons = covers?.flatMap(cover =>
      cover.refundAssets > 0n
        ? [describeTriggers(voice, cover), voice.say('noEvidence')]
        : describeTriggers(voice, cover),
    )
    if (reasons) texts.set(id + TEXT_SUFFIX, { id: orderTextId(orderId, 'paid'), reasons })
  }
  const once = deliverOnce(vault.keyFile, request.deliver, request.knowsCopies, error => errors.push(error))
  const deliver: Deliver = async ({ id, phone, text }) => {
    const known = texts.get(id)
    return known ? once({ id: known.id, phone, text: [text, ...known.reasons].join(' ') }) : 'deferred'
  }
  await textPaid(store, number, { ...request, deliver })
  if (errors.length > 0) throw errors[0]
}
