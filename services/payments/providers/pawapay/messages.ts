import { sentRows } from '@nexus/payments/provider'
import { z } from 'zod'

const failure = z.object({ failureCode: z.string() }).nullish()
/** Answers of the Merchant API, version 2. */
export const initiated = z.object({
  payoutId: z.string(),
  status: z.string(),
  created: z.string().nullish(),
  failureReason: failure,
})
export const checked = z.discriminatedUnion('status', [
  z.object({
    status: z.literal('FOUND'),
    data: z.object({
      payoutId: z.string(),
      status: z.string(),
      amount: z.string(),
      created: z.string().default(''),
      providerTransactionId: z.string().nullish(),
      failureReason: failure,
    }),
  }),
  z.object({ status: z.literal('NOT_FOUND') }),
])
export const predicted = z.object({ provider: z.string(), phoneNumber: z.string(), country: z.string() })
export const wallets = z.object({
  balances: z.array(
    z.object({ country: z.string(), currency: z.string(), balance: z.string(), provider: z.string().nullish() }),
  ),
})

/** A payment in a file for pawaPay, as `template.json` has it. */
export interface Row {
  paymentid: string
  phone: string
  amount: string
  currency: string
  network: string
  message: string
}

/** The payments in a file of ours, or null for another file. */
export const rowsOf = (bytes: Uint8Array): Row[] | null =>
  sentRows(bytes)?.map(cell => ({
    paymentid: cell('paymentid'),
    phone: cell('phone'),
    amount: cell('amount'),
    currency: cell('currency'),
    network: cell('network'),
    message: cell('message'),
  })) ?? null
