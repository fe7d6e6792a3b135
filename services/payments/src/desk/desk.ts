import { readFileSync } from 'node:fs'
import type { FastifyInstance } from '@nexus/runtime/http/server'
import type { WithLedger } from '../store/shared-ledger.ts'
import { type Background, createBackground } from './background.ts'
import { readStylesheet } from './layout.ts'
import { addApproval } from './pages/approval.ts'
import { addCash } from './pages/cash.ts'
import { addComplaints } from './pages/complaints.ts'
import { addFailedPayouts } from './pages/failed-payouts.ts'
import { addFarmers } from './pages/farmer.ts'
import { addFollow } from './pages/follow.ts'
import { addHome } from './pages/home.ts'
import { addList } from './pages/list.ts'
import { addLog } from './pages/log.ts'
import { addMonthEnd } from './pages/months.ts'
import { addPayee } from './pages/payee.ts'
import { addPayeeChanges } from './pages/payee-changes.ts'
import { addPayment } from './pages/payment.ts'
import { addPayouts } from './pages/payouts.ts'
import { addPolicies } from './pages/policies.ts'
import { addPolicyChange } from './pages/policy-change.ts'
import { addRefused } from './pages/refused.ts'
import { addRegister } from './pages/register.ts'
import { addReply } from './pages/reply.ts'
import { addReport } from './pages/report.ts'
import { addRules } from './pages/rules.ts'
import { addSaleList } from './pages/sale-list.ts'
import { addSanctions } from './pages/sanctions.ts'
import { addSealing } from './pages/sealing.ts'
import { addSell } from './pages/sell.ts'
import { addSend } from './pages/send.ts'
import { addSignIn } from './pages/sign-in.ts'
import { addTeam } from './pages/team.ts'
import { addTexts } from './pages/texts.ts'
import { addUpload } from './pages/upload.ts'
import { createRoutes } from './routes.ts'
import { createSessions } from './sessions.ts'
import { defaultSettings, type Settings } from './settings.ts'

export interface DeskDeps {
  /** Must keep the ledger open until asynchronous work has ended, as `shareLedger` does. */
  withLedger: WithLedger
  now: () => string
  settings?: Settings | undefined
  /** Gets what goes wrong between requests. */
  onError?: (error: unknown) => void
}

const PAGES = [
  addHome,
  addSell,
  addSaleList,
  addPolicies,
  addPolicyChange,
  addUpload,
  addList,
  addApproval,
  addSanctions,
  addPayouts,
  addFailedPayouts,
  addRegister,
  addFarmers,
  addComplaints,
  addCash,
  addSend,
  addFollow,
  addReply,
  addRefused,
  addPayee,
  addPayeeChanges,
  addPayment,
  addTexts,
  addReport,
  addMonthEnd,
  addRules,
  addSealing,
  addTeam,
  addLog,
]

/** The pages run no script, but for the one that asks a wallet where there are payouts on chain. */
const HEADERS = {
  'content-security-policy':
    "default-src 'none'; style-src 'self'; img-src data:; form-action 'self'; frame-ancestors 'none'; base-uri 'none'",
  'referrer-policy': 'no-referrer', // a link to join has a secret
  'cache-control': 'no-store',
  'x-content-type-options': 'nosniff',
}

/** Adds the finance officer's pages to a server. @returns its own work, which goes on from the first `run()` until the server closes */
export function addDesk(server: FastifyInstance, deps: DeskDeps): Background {
  const { withLedger, now, settings = defaultSettings(), onError = console.error } = deps
  const background = createBackground({ withLedger, now, settings, onError })
  const desk = { withLedger, now, settings, background, sessions: createSessions() }
  const stylesheet = readStylesheet()
  const headers = { ...HEADERS }
  if (settings.payouts) {
    const { practiceWallet } = settings
    const source = readFileSync(new URL('../../data/wallet.js', import.meta.url), 'utf8')
    const script = source.replace(
      'PRACTICE_WALLET = null',
      `PRACTICE_WALLET = ${JSON.stringify(practiceWallet ?? null)}`,
    )
    headers['content-security-policy'] += "; script-src 'self'; connect-src 'self'"
    if (practiceWallet) headers['content-security-policy'] += ` ${practiceWallet}`
    server.get('/wallet.js', async (_, reply) => reply.type('text/javascript; charset=utf-8').send(script))
  }
  server.addHook('onRequest', async (_, reply) => void reply.headers(headers))
  server.addHook('onClose', () => background.stop())
  server.get('/style.css', async (_, reply) =>
    reply.type('text/css; charset=utf-8').header('cache-control', 'max-age=3600').send(stylesheet),
  )
  const routes = createRoutes(server, desk)
  addSignIn(server, desk)
  for (const add of PAGES) add(routes)
  return background
}
