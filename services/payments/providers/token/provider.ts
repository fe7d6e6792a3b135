import type { Provider } from '@nexus/payments/provider'
import { type TokenSettings, tokenPayments, tokenSchema } from './counterpart.ts'

/** The connection's URL is the JSON-RPC endpoint of a chain. */
export const token: Provider<TokenSettings> = {
  title: 'the token',
  settings: tokenSchema,
  resolveFiles: (settings, at) => ({
    ...settings,
    ...(settings.keystoreFile !== undefined && { keystoreFile: at(settings.keystoreFile) }),
    ...(settings.passphraseFile !== undefined && { passphraseFile: at(settings.passphraseFile) }),
  }),
  // The path of an endpoint can hold a key.
  accountName: ({ payer, chainId }) => `${payer.toLowerCase()} on chain ${chainId}`,
  templateForm: { columns: ['paymentid', 'account', 'amount'], paid: 'paid' },
  paysOneAsset: true,
  payouts: ({ ask, settings, clock }, { reportClock = clock }) => tokenPayments(ask, settings, reportClock),
  withholds: 'file',
}
