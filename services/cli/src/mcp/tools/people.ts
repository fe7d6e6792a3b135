import { inputError } from '@nexus/kit/errors'
import { type ListDelivery, type People, readListDelivery, readLists, readPeople } from '@nexus/payout/report/delivery'
import type { List } from '@nexus/payout/report/people'
import { isAddressEqual } from 'viem'
import { z } from 'zod'
import type { CommandNetwork } from '../../shared/network.ts'
import { parseAddress } from '../../shared/suite.ts'
import { own } from '../own-words.ts'
import { nextPage, readPage, skipInput } from '../page.ts'
import { tool } from '../tool.ts'
import { amountText, ownAsset } from '../wording.ts'

const MAX_LISTS = 20
const MAX_UNPAID = 25

export const peoplePaid = tool({
  name: 'people_paid',
  title: 'People who were paid',
  description:
    'Says from the chain whether people got their money: how many payments by phone or bank are confirmed, which are not, and what each list of households has shared out and still holds. With a list, counts only its people. It needs no ledger.',
  input: z.object({
    list: z.string().optional().describe('Address of a list of households or of its holder, as this tool lists them'),
    skip: skipInput('of the newest lists'),
    skipNotPaid: z.int().min(0).optional().describe('Skip this many payments that are not confirmed'),
  }),
  answer: ({ list, skip, skipNotPaid = 0 }, world) =>
    world.onChain(async network => {
      const lists = await readLists(network)
      if (list !== undefined) return oneList(network, findList(lists, list), skipNotPaid)
      const shown = await readPage(
        lists.toReversed().slice(skip, skip + MAX_LISTS),
        ({ address }) => ({ list: address }),
        async one => listAnswer(network, await readListDelivery(network, one)),
      )
      return {
        byPhoneOrBank: ordersAnswer(await readPeople(network), skipNotPaid),
        lists: shown,
        ...nextPage(skip + shown.length, lists.length),
      }
    }),
})

function findList(lists: readonly List[], text: string): List {
  const wanted = parseAddress(text)
  const found = lists.find(({ address, holder }) => isAddressEqual(address, wanted) || isAddressEqual(holder, wanted))
  if (found) return found
  throw inputError('no-such-list', `no list ${wanted} has been opened: call people_paid without a list to see all`)
}

async function oneList(network: CommandNetwork, list: List, skip: number) {
  const delivery = await readListDelivery(network, list)
  const people = await readPeople(network, delivery)
  const others = delivery.accounts.size - people.accounts
  return {
    ...listAnswer(network, delivery),
    householdsWithShare: people.unreadRuns.length > 0 ? own`unknown` : others + people.recipients.length,
    byPhoneOrBank: ordersAnswer(people, skip),
    ...(others > 0 &&
      people.unreadRuns.length === 0 && {
        note: own`${others} got tokens, and no payment by phone or bank is ordered for them`,
      }),
  }
}

function listAnswer({ manifest }: CommandNetwork, delivery: ListDelivery) {
  const asset = ownAsset(manifest, delivery.asset)
  return {
    list: delivery.list,
    holder: delivery.holder,
    householdsWithShare: delivery.accounts.size,
    shared: amountText(delivery.sharedAssets, asset),
    unclaimed: amountText(delivery.unclaimedAssets, asset),
  }
}

function ordersAnswer({ recipients, unreadRuns }: People, skip: number) {
  const end = skip + MAX_UNPAID
  const unpaid = recipients.filter(({ state }) => state !== 'paid')
  return {
    paid: own`${recipients.length - unpaid.length} of ${recipients.length}`,
    ...(unreadRuns.length > 0 && {
      unknown: own`the people of ${unreadRuns.length} payout runs are not counted, because no store gives their lists`,
    }),
    notPaid: unpaid.slice(skip, end).map(({ orderId, state, tx }) => ({ order: orderId, state, transaction: tx })),
    ...(unpaid.length > end && { moreNotPaid: unpaid.length - end, next: own`call again with skipNotPaid ${end}` }),
  }
}
