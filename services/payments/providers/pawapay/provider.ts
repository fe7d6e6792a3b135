import type { Provider } from '@nexus/payments/provider'
import { requirePrivate } from '@nexus/runtime/files/private-file'
import { type PawapaySettings, pawaPayAsker, pawapaySchema } from './client.ts'
import { pawaPay } from './counterpart.ts'
import { pawaPayDeposits } from './deposits.ts'
import { CAUSES } from './failures.ts'
import { checkLimits, readLimits } from './limits.ts'
import { withReportedRefusals } from './old-reports.ts'
import { PIN_THE_NAME } from './own-account.ts'
import { applyPawaPayReport } from './report.ts'
import { fetchStatement } from './statement-api.ts'
import { readStatement } from './statement-file.ts'

export const pawapay: Provider<PawapaySettings> = {
  title: 'pawaPay',
  settings: pawapaySchema,
  resolveFiles(settings, at) {
    if (!settings.signing) return settings
    const keyFile = at(settings.signing.keyFile)
    requirePrivate(keyFile)
    return { ...settings, signing: { ...settings.signing, keyFile } }
  },
  whyNoMember: ({ companyName }) => (companyName === undefined ? PIN_THE_NAME : null),
  templateForm: { columns: ['paymentid', 'phone', 'amount', 'currency'], paid: 'completed' },
  payouts(account, memory) {
    const history = memory.reportFiles ? withReportedRefusals(memory.history, memory.reportFiles) : memory.history
    return pawaPay(pawaPayAsker(account), account.settings, account.clock, { ...memory, history })
  },
  withholds: 'payment',
  applyReport: applyPawaPayReport,
  checkLimits: (account, currency, payments) => checkLimits(pawaPayAsker(account), currency, payments),
  readLimits: (account, currency) => readLimits(pawaPayAsker(account), currency),
  // A signature expires by the real time, whatever the seller's clock says.
  premiums: (account, currency) =>
    pawaPayDeposits(pawaPayAsker({ ...account, clock: Date.now }), currency, account.clock),
  failures: CAUSES,
  fetchStatement,
  readStatement,
}
