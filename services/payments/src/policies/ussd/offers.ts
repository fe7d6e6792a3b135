import type { Hex } from 'viem'
import { listSold } from '../premiums/catalogue.ts'
import type { SellerDeps } from '../premiums/deps.ts'
import { type Offer, whyNotAsk } from '../premiums/offer.ts'

/** A screen is due within seconds, which suffice to read the sales of so many offers. */
const MAX_READ = 8

/** The offers of large pools by their fixed terms, or null outside the dates of their sale. Only the one that she chooses is read. */
async function listByDates({ config, offers }: SellerDeps, onUnreadable: (error: unknown) => void) {
  const listed = new Map<Hex, Offer | null>()
  async function addPool(pool: Hex): Promise<void> {
    const all = await offers.listPool(pool)
    if (!all[0] || all.length <= MAX_READ) return
    const { readAt, startsAt, endsAt } = (await offers.recent(all[0].coverId)).pool
    for (const one of all)
      listed.set(one.coverId, startsAt <= readAt && readAt < Math.min(endsAt, one.saleEndsAt) ? one : null)
  }
  await Promise.all(config.offers.map(({ pool }) => pool && addPool(pool).catch(onUnreadable)))
  return listed
}

/** One offer that cannot be read hides no other. */
export async function listOpenOffers(deps: SellerDeps) {
  const { offers, account } = deps
  const failures: unknown[] = []
  const sold = await listSold(deps, error => void failures.push(error))
  const byDates = await listByDates(deps, error => void failures.push(error))
  async function findOpen(cover: Hex): Promise<Offer | null | undefined> {
    if (byDates.has(cover)) return byDates.get(cover)
    const offer = await offers.recent(cover)
    return whyNotAsk(offer, account) ? null : offer
  }
  const results = await Promise.allSettled(
    sold.map(async ({ cover, name }) => {
      const offer = await findOpen(cover)
      return offer ? [{ cover, name, offer }] : []
    }),
  )
  const open = results.flatMap(one => (one.status === 'fulfilled' ? one.value : []))
  failures.push(...results.flatMap(one => (one.status === 'rejected' ? [one.reason] : [])))
  if (failures.length > 0 && open.length === 0) throw failures[0]
  return open
}
