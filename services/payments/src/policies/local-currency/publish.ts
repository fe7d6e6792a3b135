/** INV-RATE-1: the seller fixes, signs and publishes its rates. It keeps a copy beside its journal, which neither a restore nor a writer of the book changes. */

import type { Asset } from '@nexus/actions/asset'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { setAlarm } from '@nexus/runtime/alarms/alarms'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { FastifyInstance } from '@nexus/runtime/http/server'
import type { Clock } from '@nexus/runtime/service/clock'
import type { Log } from '@nexus/runtime/service/log'
import { type Hex, isHash, type LocalAccount } from 'viem'
import { bookNowMs } from '../../store/calendar.ts'
import type { Storage } from '../../store/journal/storage.ts'
import { isFormerAccount } from '../../store/onchain/former-accounts.ts'
import { findSales, isEnded } from '../premiums/sales.ts'
import {
  findOfferRate,
  hashExceptions,
  isIntact,
  listExceptions,
  listOfferRates,
  type OfferRate,
  rateMessage,
  saveOfferRate,
} from './offer-rates.ts'
import { nextReference } from './reference.ts'

export interface PublisherDeps {
  formerAccounts?: readonly Hex[] | undefined
  store: Store
  account: Pick<LocalAccount, 'address' | 'signMessage'>
  chainId: number
  currency: string
  copies: Storage
  clock: Pick<Clock, 'nowMs'>
  log: Pick<Log, 'warn' | 'error'>
}

export interface PublishedRates {
  find(cover: Hex): OfferRate | undefined
  list(): OfferRate[]
  /** The rate of a new sale: the published one, if there is one. */
  rateFor(cover: Hex, configured: string): string
  /** Call it before a sale is stored. Calls must not overlap. @throws NexusError `rate-altered`, `journal-unusable` */
  fix(sold: { cover: Hex; rate: string }, asset: Asset): Promise<void>
  /** Compares the book with the seller's own copy, and repairs it. @throws NexusError `journal-unusable` */
  check(): Promise<void>
}

interface Copy {
  rate: OfferRate
  exceptions: Hex[]
}

const ALARM_MS = 86_400_000
const lower = (hex: Hex) => hex.toLowerCase() as Hex // still hex

export function createPublisher(deps: PublisherDeps): PublishedRates {
  const { store, account, chainId, currency, copies, clock, log } = deps
  const seller = lower(account.address)
  const own = new Map<Hex, Copy>()
  const alteredAtMs = new Map<Hex, number>()
  const ignored = new Set<Hex>()
  let isLoaded = false

  function keep(copy: Copy): void {
    copies.write(copy.rate.cover, JSON.stringify(copy))
    own.set(copy.rate.cover, copy)
  }

  function repair({ rate, exceptions }: Copy): void {
    const { cover } = rate
    const row = store.get<{ document: string }>('SELECT document FROM offer_rates WHERE cover = ?', cover)
    if (row?.document === JSON.stringify(rate) && hashExceptions(listExceptions(store, cover)) === rate.exceptions)
      return
    saveOfferRate(store, rate, exceptions)
    // A backup from before the first sale has neither.
    if (!row && findSales(store, 'cover = ? LIMIT 1', cover).length === 0) return
    alteredAtMs.set(cover, clock.nowMs())
    log.error({ cover }, 'the book did not have the published rate, and has it again')
  }

  async function check(): Promise<void> {
    if (!isLoaded) for (const name of copies.list().filter(isHash)) own.set(name, JSON.parse(copies.read(name)))
    isLoaded = true
    for (const copy of own.values()) repair(copy)
    for (const rate of listOfferRates(store).filter(({ cover }) => !own.has(cover))) {
      const exceptions = listExceptions(store, rate.cover)
      const isOwn = rate.seller === seller || isFormerAccount(deps, rate.seller)
      if (isOwn && rate.chainId === chainId && (await isIntact(store, rate))) keep({ rate, exceptions })
      else alteredAtMs.set(rate.cover, clock.nowMs())
    }
    const altered = [...alteredAtMs]
      .filter(([, atMs]) => atMs > clock.nowMs() - ALARM_MS)
      .map(
        ([cover]) =>
          `the rate of ${cover} ${own.has(cover) ? 'was changed in the book, and is repaired' : "is not this seller's"}`,
      )
    setAlarm({ account: account.address }, 'offer-rate-altered', altered.join('; ') || null)
  }

  async function publish(cover: Hex, rate: string, asset: Asset): Promise<void> {
    if (findOfferRate(store, cover))
      throw inputError(
        'rate-altered',
        `the book has a rate for ${cover} that this seller did not sign: restore the book`,
        { cover },
      )
    const earlier = findSales(store, 'cover = ?', cover).filter(sale => !isEnded(sale))
    const exceptions = [...new Set(earlier.map(({ recipientId }) => recipientId))]
    const terms = {
      chainId,
      cover,
      rate,
      currency,
      asset: lower(asset.address),
      symbol: asset.symbol,
      decimals: asset.decimals,
      reference: nextReference(own.size),
      fixedAt: new Date(bookNowMs(store, clock.nowMs())).toISOString(),
      exceptions: hashExceptions(exceptions),
      seller,
    }
    const signed = { ...terms, signature: await account.signMessage({ message: rateMessage(terms) }) }
    keep({ rate: signed, exceptions })
    saveOfferRate(store, signed, exceptions)
  }

  const find = (cover: Hex) => own.get(cover)?.rate
  return {
    find,
    list: () => [...own.values()].map(({ rate }) => rate),
    check,
    rateFor(cover, configured) {
      const rate = find(cover)?.rate ?? configured
      if (Number(rate) !== Number(configured) && !ignored.has(cover)) {
        ignored.add(cover)
        log.warn({ cover, rate, configured }, 'the offer keeps the rate of its first sale')
      }
      return rate
    },
    async fix({ cover, rate }, asset) {
      if (!own.has(cover)) await check()
      if (!own.has(cover)) await publish(cover, rate, asset)
      if (find(cover)?.rate !== rate)
        throw tryAgainError(
          'rate-altered',
          `${cover} has the published rate ${find(cover)?.rate}: sell again, at that rate`,
        )
    },
  }
}

/** Public. It is below `/shop/`, the path that a seller publishes, and is there without a shop too. */
export function serveRates(server: FastifyInstance, store: Store, rates: PublishedRates): void {
  server.get<{ Params: { cover: string } }>('/shop/rates/:cover', async ({ params: { cover } }, reply) => {
    const rate = isHash(cover) ? rates.find(lower(cover)) : undefined
    reply.header('access-control-allow-origin', '*')
    if (rate) return { ...rate, message: rateMessage(rate), dayRateAccounts: listExceptions(store, rate.cover).sort() }
    return reply.code(404).send({ code: 'not-found', message: 'this cover has no published rate', details: {} })
  })
}
