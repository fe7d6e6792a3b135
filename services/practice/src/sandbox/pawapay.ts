import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { z } from 'zod'
import { depositRoutes } from './pawapay-deposits.ts'
import type { Market } from './pawapay-market.ts'
import { describePinPrompt, type NetworkState, networkSchema } from './pawapay-networks.ts'
import { failure, type PawaPayRoute, payoutRoutes } from './pawapay-payouts.ts'
import { isSigned } from './pawapay-signatures.ts'
import { exportStatement, type Planted, plant, plantSchema, statementRoutes } from './pawapay-statements.ts'
import { centsOf, createWallet, type SandboxWallet, type WalletOptions } from './pawapay-wallet.ts'

export type { PawaPayRoute } from './pawapay-payouts.ts'
export type { Wallet } from './pawapay-wallet.ts'

export interface PawaPayOptions extends WalletOptions {
  /** Of the wallet at the start. Without it, the wallet never runs empty. */
  balance?: string | undefined
  /** In PEM form, by their IDs. With them, requests that move money must be signed. */
  publicKeys?: Readonly<Record<string, string>> | undefined
  clock?: () => number
  /** Dates transactions and statements in place of `clock`, such as by a practice chain. In milliseconds. */
  now?: () => number | Promise<number>
  /** Keeps the deposits and refunds for the next start. */
  depositsFile?: string
  /** Asked before the sandbox's own, once token and signature are checked. */
  routes?: readonly PawaPayRoute[]
}

const MOVES_MONEY = /^\/v2\/(payouts|deposits|refunds)(\/bulk)?$/
const prediction = z.object({ phoneNumber: z.string() })
const topUp = z.object({ amount: z.string().regex(/^\d{1,12}(\.\d\d?)?$/) })

function activeConf(market: Market, signedRequestsOnly: boolean, network: NetworkState, callbackUrl: string) {
  const limits = { ...market.limits, status: network.status, callbackUrl }
  const providers = market.companies.map(({ provider, displayName, decimalsInAmount }) => {
    const operationTypes = {
      DEPOSIT: { ...limits, decimalsInAmount: 'NONE', ...describePinPrompt(network) },
      PAYOUT: { ...limits, decimalsInAmount },
      REFUND: { ...limits, decimalsInAmount },
    }
    return { provider, displayName, currencies: [{ currency: market.currency, operationTypes }] }
  })
  return {
    companyName: 'Demo',
    signatureConfiguration: { signedRequestsOnly, signedCallbacks: false },
    countries: [{ country: market.country, prefix: market.prefix, providers }],
  }
}

const toolkit =
  (market: Market, readConf: () => object): PawaPayRoute =>
  ({ method, path, body }, wallet) => {
    const route = `${method} ${path}`
    if (route === 'GET /v2/active-conf') return { status: 200, body: readConf() }
    if (route === 'GET /v2/wallet-balances') {
      const balance = (wallet.cents() / 100).toFixed(2)
      return {
        status: 200,
        body: { balances: [{ country: market.country, balance, currency: market.currency, provider: '' }] },
      }
    }
    if (route === 'POST /v2/predict-provider') {
      const phoneNumber = prediction.safeParse(body).data?.phoneNumber.replace(/\D/g, '') ?? ''
      if (!market.phonePattern.test(phoneNumber)) return failure(400, 'INVALID_PARAMETER')
      return { status: 200, body: { country: market.country, provider: market.companies[0].provider, phoneNumber } }
    }
    if (route !== 'POST /top-up') return undefined // not pawaPay's: there, a bank transfer fills the wallet
    const read = topUp.safeParse(body)
    if (!read.success) return failure(400, 'INVALID_PARAMETER')
    wallet.book({ id: 'top-up', phone: '', cents: centsOf(read.data.amount) })
    return { status: 200, body: {} }
  }

/** Not pawaPay's: they let a tester cause trouble. */
const controls =
  (wallet: SandboxWallet, network: NetworkState): PawaPayRoute =>
  ({ method, path, body }) => {
    const route = `${method} ${path}`
    const invalid = (error: z.ZodError) => ({ status: 400, body: { error: z.prettifyError(error) } })
    if (route === 'GET /sandbox/statement.csv') return { status: 200, body: Buffer.from(exportStatement(wallet)) }
    if (route === 'POST /sandbox/network') {
      const { data, error } = networkSchema.safeParse(body)
      return error ? invalid(error) : { status: 200, body: Object.assign(network, data) }
    }
    if (route !== 'POST /sandbox/movements') return undefined
    const { data, error } = plantSchema.safeParse(body)
    if (error) return invalid(error)
    const planted = plant(wallet, data)
    return planted ? { status: 200, body: planted } : { status: 404, body: { error: 'there is no such deposit' } }
  }

/**
 * The Merchant API of pawaPay, version 2. It pays nobody, and knows the phones of one country. The README of this folder lists its sources.
 * @param file keeps the payouts for the next start
 */
export async function servePawaPay(token: string, port = 0, file?: string, options: PawaPayOptions = {}) {
  const { publicKeys, clock = Date.now } = options
  let lastMs = await options.now?.()
  const date = () => lastMs ?? clock()
  async function readTime(): Promise<void> {
    lastMs = await options.now?.()
  }
  const ownUrl = (): string => `http://127.0.0.1:${(server.address() as AddressInfo).port}` // it listens on a port
  const wallet = createWallet(options.balance, date, options)
  const network = networkSchema.parse({})
  const { payouts, route: payoutRoute } = payoutRoutes(wallet, network, date, file)
  const { deposits, refunds, route: depositRoute } = depositRoutes(wallet, network, date, options.depositsFile)
  const { files, route: statementRoute } = statementRoutes(wallet, date, ownUrl)
  const readConf = () =>
    activeConf(wallet.market, publicKeys !== undefined, network, `${ownUrl().replace('http', 'https')}/callbacks`)
  const routes = [
    ...(options.routes ?? []),
    payoutRoute,
    depositRoute,
    statementRoute,
    toolkit(wallet.market, readConf),
    controls(wallet, network),
  ]

  async function replyTo(request: IncomingMessage, bytes: Buffer): Promise<NonNullable<ReturnType<PawaPayRoute>>> {
    const { method = 'GET', headers, url = '/' } = request
    const [path = ''] = url.split('?')
    // As with any pre-signed link, a second credential is an error.
    if (files.has(path))
      return headers.authorization ? failure(400, 'INVALID_INPUT') : { status: 200, body: files.get(path) }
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
    try {
      if (method === 'POST' && path !== '/v2/predict-provider') await readTime()
    } catch {
      return failure(500, 'UNKNOWN_ERROR')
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
    request.on('end', async () => {
      const reply = await replyTo(request, Buffer.concat(chunks))
      if (reply === 'lost') response.destroy()
      else if (Buffer.isBuffer(reply.body)) response.writeHead(reply.status).end(reply.body)
      else response.writeHead(reply.status, { 'content-type': 'application/json' }).end(JSON.stringify(reply.body))
    })
  })
  await new Promise<void>(resolve => server.listen(port, '127.0.0.1', resolve))
  return {
    url: ownUrl(),
    payouts,
    deposits,
    refunds,
    wallet,
    network,
    async plant(planted: Planted) {
      await readTime()
      return plant(wallet, planted)
    },
    async close() {
      server.closeAllConnections()
      await new Promise(resolve => server.close(resolve))
    },
  }
}
