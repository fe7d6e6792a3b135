import type { Provider } from '@nexus/payments/provider'
import { type StellarSettings, stellarPlatform, stellarSchema } from './counterpart.ts'

export const stellar: Provider<StellarSettings> = {
  title: 'Stellar Disbursement Platform',
  settings: stellarSchema,
  templateForm: { columns: ['paymentid', 'phone', 'amount', 'verification'], paid: 'success' },
  paysOneAsset: true,
  takesNumberOnce: true,
  payouts: ({ ask, settings, clock }, memory) => stellarPlatform(ask, settings, clock, undefined, memory),
  withholds: 'file',
  followsWithheld: true,
}
