import type { Hex } from 'viem'
import { recipientIdOf } from '../../formats/orders/order.ts'
import type { SellerDeps } from './deps.ts'
import type { Sale } from './sale-types.ts'
import { findSales } from './sales.ts'

export const phoneKeyOf = (buyers: SellerDeps['buyers'], phone: string): Hex => buyers.recipientKey(`\0phone ${phone}`)

/** The ID of a buyer who enrols herself by USSD. */
export const ussdId = (buyers: SellerDeps['buyers'], phone: string): string =>
  `ussd-${phoneKeyOf(buyers, phone).slice(2, 26)}`

export const deriveRecipientId = ({ config: { initiator, approver }, buyers }: SellerDeps, person: string): Hex =>
  recipientIdOf({ initiator, approver, id: buyers.recipientKey(person) })

export const findPersonSales = (deps: SellerDeps, person: string): Sale[] =>
  findSales(deps.store, 'recipientId = ? ORDER BY attempt', deriveRecipientId(deps, person))

/** Whether an officer listed her. The others enrolled themselves. */
export const isRegistered = (person: string): boolean => !/^(web|ussd)-[0-9a-f]{24}$/.test(person)

export const isSelfSold = ({ soldBy }: Sale): boolean => soldBy === 'ussd' || soldBy === 'shop'
/** The same in SQL. */
export const SELF_SOLD = "soldBy IN ('ussd', 'shop')"

export const isPhoneId = (person: string): boolean => /(^|::)tel-\d{8,15}$/.test(person)
