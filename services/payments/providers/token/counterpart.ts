import { scaleDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import {
  type Ask,
  type Counterpart,
  currencyDecimals,
  fileIdOf,
  isDone,
  type Outcome,
  sentRows,
  statusReport,
  unclear,
} from '@nexus/payments/provider'
import { isFinalAtOnce, readFinalized } from '@nexus/runtime/chain/finalized'
import { chainProfile } from '@nexus/runtime/chain/profiles'
import { readEvents } from '@nexus/runtime/events/read'
import { withGasMargin } from '@nexus/runtime/gas/margin'
import { jsonOf } from '@nexus/runtime/http/transport'
import { type OpenKey, openKey } from '@nexus/runtime/keys/keystore'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { address } from '@nexus/runtime/service/config'
import { broadcast } from '@nexus/runtime/transactions/broadcast'
import { pollChain } from '@nexus/runtime/transactions/receipt'
import { signRequest } from '@nexus/runtime/transactions/sign'
import {
  BaseError,
  type ContractFunctionParameters,
  createPublicClient,
  createWalletClient,
  custom,
  defineChain,
  encodeFunctionData,
  getAddress,
  type Hex,
  isAddress,
  parseEventLogs,
  parseSignature,
  RpcRequestError,
} from 'viem'
import { z } from 'zod'
import { authorizationTypes, NO_END, nonceOf, tokenAbi } from './authorization.ts'

export const tokenSchema = z
  .strictObject({
    chainId: z.int().positive(),
    /** The token that people get, worth one unit of the currency. It must take signed transfers (ERC-3009), as USDC does. */
    asset: address,
    /** The account that pays. */
    payer: address,
    currency: z.string().length(3).default('USD'),
    /** No payment was made in an earlier block. */
    fromBlock: z.int().min(0).default(0),
    /** Where a chain whose blocks are final at once lacks the tag `finalized`: as many blocks on top of a payment. */
    confirmations: z.int().min(1).default(64),
    /** Only for another chain without that tag: a block is final when it is this deep, its own included. */
    finalityDepth: z.int().min(1).optional(),
    /** The payer's key, which also pays for gas. Whoever only checks payments has none. */
    keystoreFile: z.string().optional(),
    passphraseFile: z.string().optional(),
  })
  .refine(one => (one.keystoreFile === undefined) === (one.passphraseFile === undefined), 'give both files, or neither')
export type TokenSettings = z.infer<typeof tokenSchema>

const reply = z.object({
  result: z.unknown().optional(),
  error: z.object({ code: z.number(), message: z.string(), data: z.unknown().optional() }).optional(),
})

interface Row {
  id: string
  account: string
  amount: string
}

/** Blocks in one question for events. */
const SAID = ['AuthorizationUsed', 'AuthorizationCanceled'] as const

/** Payments sent before the first of them is awaited. A node's pool guarantees an account only so many places. */
const MAX_AT_ONCE = 16

/**
 * Pays in tokens on another chain. The token itself takes each signed payment once, and says so in an event with the payment's number. So a payment can be
 * sent again after any failure, by several computers, and everybody sees what became of it.
 */
export function tokenPayments(ask: Ask, settings: TokenSettings, clock: () => number = Date.now): Counterpart {
  const { chainId, asset, payer, currency, fromBlock } = settings
  const chain = defineChain({
    ...{ id: chainId, name: `chain ${chainId}`, rpcUrls: { default: { http: [] } } },
    nativeCurrency: { name: 'Ether', symbol: 'ETH', decimals: 18 },
  })
  let number = 0
  const transport = custom(
    {
      async request({ method, params }: { method: string; params?: unknown }) {
        const body = new TextEncoder().encode(JSON.stringify({ jsonrpc: '2.0', id: ++number, method, params }))
        const answer = await ask('POST', '', { body, contentType: 'application/json' })
        const read = reply.safeParse(jsonOf(answer))
        if (!read.success) throw unclear('the chain', answer.status)
        if (read.data.error) throw new RpcRequestError({ body: { method }, error: read.data.error, url: '' })
        return read.data.result
      },
    },
    { retryCount: 0 },
  )
  const client = createPublicClient({ chain, transport, cacheTime: 0, pollingInterval: 500 })
  const token = { address: asset, abi: tokenAbi } as const

  /** If the chain does not answer, the state of a payment is unknown. */
  const reading = async <T>(work: () => Promise<T>): Promise<T> => {
    try {
      return await work()
    } catch (error) {
      if (error instanceof NexusError) throw error
      const message = error instanceof BaseError ? error.details || error.shortMessage : (error as Error).message
      throw tryAgainError('bank-unclear', `chain ${chainId} gave no clear answer: ${message}`, { chainId }, error)
    }
  }

  let known: Promise<{ decimals: number; domain: { name: string; version: string } }> | undefined
  const facts = () => {
    known ??= reading(async () => {
      if ((await client.getChainId()) !== chainId)
        throw inputError('wrong-chain', `the connection leads to another chain than ${chainId}`, { chainId })
      const [decimals, name, version] = await Promise.all([
        client.readContract({ ...token, functionName: 'decimals' }),
        client.readContract({ ...token, functionName: 'name' }),
        client.readContract({ ...token, functionName: 'version' }).catch(error => {
          if (revertDataOf(error) === undefined) throw error // a wrong version would spoil every signature
          return '1'
        }),
      ])
      return { decimals, domain: { name, version } }
    })
    known.catch(() => {
      known = undefined // asked again next time
    })
    return known
  }
  const domainOf = async () => ({ ...(await facts()).domain, chainId, verifyingContract: asset })

  let opened: Promise<OpenKey> | undefined
  const payerKey = async (): Promise<OpenKey['account']> => {
    const { keystoreFile, passphraseFile } = settings
    if (!keystoreFile || !passphraseFile)
      throw inputError('no-key', 'this connection has no key of the payer: it can only check payments')
    opened ??= openKey({ keystoreFile, passphraseFile })
    const { account } = await opened
    if (account.address.toLowerCase() === payer.toLowerCase()) return account
    throw inputError('wrong-key', `the key is of ${account.address}, and not of the payer ${payer}`)
  }

  let hasTag = chainProfile(chainId) !== undefined
  /** The last block that stays. @throws NexusError `bank-unclear`, retryable, while that is unknown */
  const finalBlock = async (): Promise<bigint> => {
    const head = await client.getBlockNumber()
    const { confirmations, finalityDepth } = settings
    if (finalityDepth !== undefined && !hasTag) return head - BigInt(finalityDepth) + 1n
    const answer = await readFinalized(client, head)
    if ('block' in answer) {
      hasTag = true
      return answer.block.number
    }
    if (!hasTag && isFinalAtOnce(chainId)) return head - BigInt(confirmations) + 1n
    const remedy = hasTag
      ? 'If this lasts, use another endpoint'
      : 'If the chain has no tag `finalized`, set token.finalityDepth in the connection'
    const message = `chain ${chainId} does not say which blocks are final, so no payment counts as made: ${answer.problem}. ${remedy}`
    throw tryAgainError('bank-unclear', message, { chainId })
  }

  const isUsed = (id: string) =>
    client.readContract({ ...token, functionName: 'authorizationState', args: [payer, nonceOf(id)] })

  /** The call that pays somebody. If the token refuses the payment, the call that makes it impossible for ever; null if somebody was faster. */
  async function callFor(account: OpenKey['account'], { id, account: to, amount }: Row) {
    const [{ decimals }, domain] = [await facts(), await domainOf()]
    const nonce = nonceOf(id)
    const value = scaleDecimal(amount, decimals)
    const message = { from: payer, to: getAddress(to), value, validAfter: 0n, validBefore: NO_END, nonce }
    const signature = await account.signTypedData({
      ...{ domain, types: authorizationTypes, primaryType: 'TransferWithAuthorization', message },
    })
    const call = {
      ...token,
      functionName: 'transferWithAuthorization',
      args: [payer, message.to, value, 0n, NO_END, nonce, ...vrs(signature)],
    } as const
    try {
      await client.simulateContract({ ...call, account: account.address })
      return call
    } catch (error) {
      if (revertDataOf(error) === undefined) throw error // the chain did not answer
      if (await isUsed(id)) return null
      const balance = await client.readContract({ ...token, functionName: 'balanceOf', args: [payer] })
      if (balance < value)
        throw tryAgainError('balance-too-low', `${payer} has too few tokens for all payments: send it the rest first`)
      const cancelled = await account.signTypedData({
        ...{ domain, types: authorizationTypes, primaryType: 'CancelAuthorization' },
        message: { authorizer: payer, nonce },
      })
      return { ...token, functionName: 'cancelAuthorization', args: [payer, nonce, ...vrs(cancelled)] } as const
    }
  }

  /** Sends what the chain does not have yet. One transaction that is lost holds up the others, so the next run takes its place. */
  async function payAll(rows: readonly Row[]): Promise<void> {
    const account = await payerKey()
    const wallet = createWalletClient({ account, chain, transport: withGasMargin(transport) })
    const open: Row[] = []
    for (const row of rows) if (!(await isUsed(row.id))) open.push(row)
    for (let at = 0; at < open.length; at += MAX_AT_ONCE) {
      let nonce = await client.getTransactionCount({ address: payer, blockTag: 'latest' })
      for (const row of open.slice(at, at + MAX_AT_ONCE)) {
        const call = await callFor(account, row)
        if (!call) continue
        const data = encodeFunctionData(call as ContractFunctionParameters) // either of two functions
        const { raw } = await signRequest(wallet, account, { to: asset, data, nonce: nonce++ })
        const delivery = await broadcast(client, raw)
        if (delivery.kind === 'refused') throw delivery.error
        // Later nonces would wait behind one that is lost.
        if (delivery.kind === 'unclear' && (await broadcast(client, raw)).kind === 'unclear') throw delivery.error
      }
      const ended = await pollChain(
        { client, timeoutMs: 120_000 },
        'pay',
        null,
        async () => (await client.getTransactionCount({ address: payer })) >= nonce,
      )
      if ('problem' in ended) break
    }
    for (const { id } of open) if (!(await isUsed(id))) throw unclear(`payment ${id}`, 200)
  }

  /** The token's answers from final blocks, by the number of the payment. They do not change. */
  const said = new Map<Hex, Awaited<ReturnType<typeof eventsIn>>[number]>()
  let next = BigInt(fromBlock)

  function eventsIn(fromBlock: bigint, toBlock: bigint, eventName: (typeof SAID)[number]) {
    return readEvents(client, { ...token, eventName, args: { authorizer: payer }, fromBlock, toBlock, strict: true })
  }

  /** Reads on to the last final block. */
  async function look(): Promise<void> {
    const to = await finalBlock()
    if (to < next) return
    const events = await Promise.all(SAID.map(eventName => eventsIn(next, to, eventName)))
    for (const event of events.flat()) said.set(event.args.nonce, event)
    next = to + 1n
  }

  const settled = new Map<string, Outcome>()

  async function outcomeOf({ id, amount }: Pick<Row, 'id' | 'amount'>): Promise<Outcome> {
    const open: Outcome = { id, amount, status: 'PENDING', end: 'open' }
    const event = said.get(nonceOf(id))
    if (!event) return open
    const { timestamp } = await client.getBlock({ blockNumber: event.blockNumber })
    const about = { receipt: event.transactionHash, date: formatUtcSeconds(Number(timestamp)).slice(0, 10) }
    if (event.eventName === 'AuthorizationCanceled')
      return { ...open, ...about, status: 'CANCELED', reason: 'REFUSED_BY_TOKEN', end: 'refused' }
    const { logs } = await client.getTransactionReceipt({ hash: event.transactionHash })
    const transfer = parseEventLogs({ abi: tokenAbi, eventName: 'Transfer', logs }).find(
      log => log.address.toLowerCase() === asset.toLowerCase() && log.logIndex > event.logIndex,
    )
    if (transfer?.args.from.toLowerCase() !== payer.toLowerCase()) throw unclear(`payment ${id}`, 200)
    const { decimals } = await facts()
    const paid = inCurrency(unscaleDecimal(transfer.args.value, decimals))
    return { id, ...about, amount: paid, status: 'PAID', end: 'paid' }
  }

  async function outcomesOf(rows: readonly Pick<Row, 'id' | 'amount'>[]): Promise<Outcome[]> {
    await facts()
    await look()
    for (const row of rows) {
      const outcome = settled.get(row.id) ?? (await outcomeOf(row))
      if (outcome.end !== 'open') settled.set(row.id, outcome)
    }
    return rows.map(({ id, amount }) => settled.get(id) ?? { id, amount, status: 'PENDING', end: 'open' })
  }

  /** With the decimals of the currency, if no more are needed. */
  const inCurrency = (amount: string): string => {
    const [whole = '0', part = ''] = amount.split('.')
    const places = currencyDecimals(currency)
    const rest = part.replace(/0+$/, '').padEnd(places, '0')
    return rest === '' ? whole : `${whole}.${rest}`
  }

  const checkCurrency = async (listed: string) =>
    listed === currency.toUpperCase()
      ? null
      : `nothing is sent: the list is in ${listed}, and the connection's token is worth 1 ${currency}. Import amounts in ${currency}, or use a connection whose token has "currency": "${listed}"`

  return {
    checkCurrency,
    problemOf: async ({ to }) => (isAddress(to, { strict: false }) ? null : 'this is no address on a chain'),
    balance: () =>
      reading(async () => {
        const { decimals } = await facts()
        const assets = await client.readContract({ ...token, functionName: 'balanceOf', args: [payer] })
        return { units: (assets * 10n ** BigInt(currencyDecimals(currency))) / 10n ** BigInt(decimals), currency }
      }),
    async give(_, bytes, listed) {
      const problem = listed && (await checkCurrency(listed))
      if (problem) return problem
      const rows = rowsOf(bytes)
      const isOurs = rows?.every(({ account }) => isAddress(account, { strict: false }))
      if (!rows || !isOurs) return 'this is no file of the template token'
      await reading(() => payAll(rows))
      return null
    },
    async *answers(known, taken) {
      for (const bytes of taken()) {
        const [file, rows] = [fileIdOf(bytes), rowsOf(bytes)]
        if (!rows || isDone(file, known)) continue
        const report = statusReport(file, await reading(() => outcomesOf(rows)), known, clock())
        if (report) yield report
      }
    },
  }
}

/** Whoever only checks payments does not know the accounts. */
const rowsOf = (bytes: Uint8Array): Row[] | null =>
  sentRows(bytes)?.map(cell => ({ id: cell('paymentid'), account: cell('account'), amount: cell('amount') })) ?? null

function vrs(signature: Hex): [number, Hex, Hex] {
  const { r, s, yParity } = parseSignature(signature)
  return [27 + yParity, r, s]
}
