import type { Provider } from '../../src/transfers/connections/provider.ts'
import { type StellarSettings, stellarPlatform, stellarSchema } from './counterpart.ts'

export const stellar: Provider<StellarSettings> = {
  title: 'Stellar Disbursement Platform',
  settings: stellarSchema,
  templateForm: { columns: ['paymentid', 'phone', 'amount', 'verification'], paid: 'success' },
  paysOneAsset: true,
  payouts: ({ ask, settings, clock }, { reportClock }) => stellarPlatform(ask, settings, clock, undefined, reportClock),
  withholds: 'file',
  followsWithheld: true,
}
