import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { z } from 'zod'
import { depositRoutes } from './pawapay-deposits.ts'
import { failure, LIMITS, NETWORKS, type PawaPayRoute, payoutRoutes } from './pawapay-payouts.ts'
import { isSigned } from './pawapay-signatures.ts'
import { centsOf, createWallet } from './pawapay-wallet.ts'

export type { PawaPayRoute } from './pawapay-payouts.ts'
export type { Wallet } from './pawapay-wallet.ts'

export interface PawaPayOptions {
  /** Of the wallet at the start, in KES. Without it, the wallet never runs empty. */
  balance?: string | undefined
  /** In PEM form, by their IDs. With them, requests that move money must be signed. */
  publicKeys?: Readonly<Record<string, string>> | undefined
  clock?: () => number
  /** Keeps the deposits and refunds for the next start. */
  depositsFile?: string
  /** Asked before the sandbox's own, once token and signature are checked. */
  routes?: readonly PawaPayRoute[]
}

const MOVES_MONEY = /^\/v2\/(payouts|deposits|refunds)(\/bulk)?$/
const prediction = z.object({ phoneNumber: z.string() })
const topUp = z.object({ amount: z.string().regex(/^\d{1,12}(\.\d\d?)?$/) })

function activeConf(signedRequestsOnly: boolean) {
  const limits = { ...LIMITS, status: 'OPERATIONAL' }
  const providers = NETWORKS.map(({ provider, displayName, decimalsInAmount }) => {
    const operationTypes = {
      DEPOSIT: { ...limits, decimalsInAmount: 'NONE', authType: 'PROVIDER_AUTH' },
      PAYOUT: { ...limits, decimalsInAmount },
      REFUND: { ...limits, decimalsInAmount },
    }
    return { provider, displayName, currencies: [{ currency: 'KES', operationTypes }] }
  })
  return {
    companyName: 'Demo',
    signatureConfiguration: { signedRequestsOnly, signedCallbacks: false },
    countries: [{ country: 'KEN', prefix: '254', providers }],
  }
}

const toolkit =
  (needsSignatures: boolean): PawaPayRoute =>
  ({ method, path, body }, wallet) => {
    const route = `${method} ${path}`
    if (route === 'GET /v2/active-conf') return { status: 200, body: activeConf(needsSignatures) }
    if (route === 'GET /v2/wallet-balances') {
      const balance = (wallet.cents() / 100).toFixed(2)
      return { status: 200, body: { balances: [{ country: 'KEN', balance, currency: 'KES', provider: '' }] } }
    }
    if (route === 'POST /v2/predict-provider') {
      const phoneNumber = prediction.safeParse(body).data?.phoneNumber.replace(/\D/g, '') ?? ''
      if (!/^254\d{9}$/.test(phoneNumber)) return failure(400, 'INVALID_PARAMETER')
      return { status: 200, body: { country: 'KEN', provider: 'MPESA_KEN', phoneNumber } }
    }
    if (route !== 'POST /top-up') return undefined // not pawaPay's: there, a bank transfer fills the wallet
    const read = topUp.safeParse(body)
    if (!read.success) return failure(400, 'INVALID_PARAMETER')
    wallet.book({ id: 'top-up', phone: '', cents: centsOf(read.data.amount) })
    return { status: 200, body: {} }
  }

/**
 * The Merchant API of pawaPay, version 2. It pays nobody, and knows phones of Kenya. The README of this folder lists its sources.
 * @param file keeps the payouts for the next start
 */
export async function servePawaPay(token: string, port = 0, file?: string, options: PawaPayOptions = {}) {
  const { publicKeys, clock = Date.now } = options
  const wallet = createWallet(options.balance)
  const { payouts, route: payoutRoute } = payoutRoutes(wallet, clock, file)
  const { deposits, refunds, route: depositRoute } = depositRoutes(wallet, clock, options.depositsFile)
  const routes = [...(options.routes ?? []), payoutRoute, depositRoute, toolkit(publicKeys !== undefined)]

  function replyTo(request: IncomingMessage, bytes: Buffer) {
    const { method = 'GET', headers, url = '/' } = request
    const [path = ''] = url.split('?')
    if (headers.authorization === undefined) return failure(401, 'NO_AUTHENTICATION')
    if (headers.authorization !== `Bearer ${token}`) return failure(403, 'AUTHENTICATION_ERROR')
    if (publicKeys && method === 'POST' && MOVES_MONEY.test(path) && !isSigned(request, bytes, publicKeys, clock()))
      return failure(403, 'HTTP_SIGNATURE_ERROR')
    let body: unknown
    try {
      if (bytes.length > 0) body = JSON.parse(bytes.toString('utf8'))
    } catch {
      return failure(400, 'INVALID_INPUT')
    }
    for (const route of routes) {
      const reply = route({ method, path, body }, wallet)
      if (reply !== undefined) return reply
    }
    return failure(404, 'NOT_FOUND')
  }

  const server = createServer((request, response) => {
    const chunks: Buffer[] = []
    request.on('data', chunk => chunks.push(chunk))
    request.on('end', () => {
      const reply = replyTo(request, Buffer.concat(chunks))
      if (reply === 'lost') response.destroy()
      else response.writeHead(reply.status, { 'content-type': 'application/json' }).end(JSON.stringify(reply.body))
    })
  })
  await new Promise<void>(resolve => server.listen(port, '127.0.0.1', resolve))
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, // it listens on a port
    payouts,
    deposits,
    refunds,
    wallet,
    async close() {
      server.closeAllConnections()
      await new Promise(resolve => server.close(resolve))
    },
  }
}
