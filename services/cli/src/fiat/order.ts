import { amountText } from '@nexus/cover/onchain/asset'
import { type DueOrders, readDueOrders } from '@nexus/cover/terms/distribution/fiat'
import { scaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { currencyDecimals, moneyText } from '@nexus/payments/currency'
import { railOf } from '@nexus/payments/fiat-bridge/files'
import {
  currencyHex,
  exchange,
  type Order,
  orderIdOf,
  orderTypedData,
  railHex,
  recipientIdOf,
} from '@nexus/payments/fiat-bridge/order'
import { type OrderFile, orderFileText } from '@nexus/payments/fiat-bridge/order-file'
import { readTemplate } from '@nexus/payments/template'
import { erc20Abi, zeroHash } from 'viem'
import { count, lines, people, writePrivate } from '../pay/shared.ts'
import { readJson, requireAbsent } from '../shared/files.ts'
import { type NetworkOptions, openNetwork, reading } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { type SignerOptions, signerOf } from '../shared/signer.ts'
import { parseAddress } from '../shared/suite.ts'
import { knownOrders } from './known-orders.ts'
import { newestOf, ordersAt, tokenOf, type VaultOptions, vaultOf } from './shared.ts'

const DAY = 86_400

interface OrderOptions extends VaultOptions, NetworkOptions, SignerOptions {
  approver?: string
  due?: string
  provider: string
  template: string
  rate: string
  asset?: string
  sendDays: string
  answerDays: string
  retry?: true
  out: string
  dryRun?: true
  json?: true
}

/** Signs an order for everybody who is owed money. */
export async function signOrders(options: OrderOptions): Promise<void> {
  const { rate, out, dryRun = false } = options
  const template = readTemplate(options.template)
  const { currency } = template
  const daysOf = (text: string, option: string) => {
    if (/^\d{1,2}$/.test(text) && Number(text) > 0) return Number(text) * DAY
    throw inputError('bad-option', `invalid ${option} "${text}": expected whole days from 1 to 99`, { text })
  }
  const rateWad = scaleDecimal(rate, 18)
  const decimals = currencyDecimals(currency)
  await requireAbsent(out)
  const due = options.due === undefined ? undefined : readDueOrders(options.due, await readJson(options.due))
  const named = options.approver ?? due?.approver
  if (named === undefined)
    throw inputError('usage', "required option '--approver <address>' not specified; --due FILE names it too")
  const [network, account] = await Promise.all([openNetwork(options), signerOf(options)])
  const at = ordersAt(network.manifest)
  const asset = await tokenOf(network, options.asset ?? due?.asset)
  const [approver, provider] = [parseAddress(named), parseAddress(options.provider)]
  if (approver === account.address)
    throw inputError('same-person', 'the approver must be another account than the one that signs the orders', {
      approver,
    })
  const vault = vaultOf(options)
  const { timestamp } = await reading(() => network.client.getBlock())
  const sendBy = Number(timestamp) + daysOf(options.sendDays, '--send-days')
  const file: OrderFile = { chainId: network.manifest.chainId, contract: at.address, orders: [] }
  let isSame = 0
  const everybody = newestOf(vault).map(({ person, payee }) => {
    const recipient = { initiator: account.address, approver, id: vault.recipientKey(person) }
    return { payee, recipient, recipientId: recipientIdOf(recipient) }
  })
  if (due)
    requireOwn(due, {
      chainId: file.chainId,
      contract: at.address,
      asset: asset.address,
      initiator: account.address,
      approver,
    })
  const wanted = due && new Set(due.owed.map(({ recipientId }) => recipientId))
  const chosen = everybody.filter(({ recipientId }) => wanted?.has(recipientId) ?? true)
  const notInVault = wanted ? wanted.size - chosen.length : 0
  // The keeper is not trusted: amounts are read from the chain.
  for (const { payee, recipient, recipientId } of chosen) {
    const owed = await reading(async () => {
      const inbox = await network.client.readContract({ ...at, functionName: 'accountOf', args: [recipientId] })
      const [kept, waiting] = await Promise.all([
        network.client.readContract({ ...at, functionName: 'owedOf', args: [recipientId, asset.address] }),
        network.client.readContract({
          address: asset.address,
          abi: erc20Abi,
          functionName: 'balanceOf',
          args: [inbox],
        }),
      ])
      return kept + waiting
    })
    const { assets, amount } = exchange(owed, rateWad, asset.decimals, decimals)
    if (amount === 0n) continue
    const last = (await reading(() => knownOrders(network, recipientId))).at(-1)
    const isReturned = last?.state === 'returned'
    if (isReturned && last.order.payee === payee && !options.retry) {
      isSame++
      continue
    }
    const order: Order = {
      recipientId,
      asset: asset.address,
      assets,
      amount,
      currency: currencyHex(currency),
      rail: railHex(railOf(template)),
      provider,
      payee,
      sendBy,
      answerBy: sendBy + daysOf(options.answerDays, '--answer-days'),
      replaces: isReturned ? last.orderId : zeroHash,
    }
    const signature = await account.signTypedData(orderTypedData(file.chainId, at.address, order))
    file.orders.push({ orderId: orderIdOf(file.chainId, at.address, order), recipient, order, signature })
  }
  const sum = (field: 'assets' | 'amount') => file.orders.reduce((total, { order }) => total + order[field], 0n)
  const isWritten = !dryRun && file.orders.length > 0
  if (isWritten) await writePrivate(out, orderFileText(file))
  const document = {
    orders: file.orders.length,
    assets: sum('assets'),
    amount: sum('amount'),
    currency,
    refusedBefore: isSame,
    ...(due && { notInVault }),
    dryRun,
  }
  emit(options.json === true, document, () =>
    lines(
      `${people(file.orders.length)}, ${moneyText(sum('amount'), currency)} for ${amountText(sum('assets'), asset)}`,
      isSame > 0 &&
        `${count(isSame, 'payment')} refused before: correct the account and import it again, or add --retry`,
      notInVault > 0 &&
        `${people(notInVault)} of ${options.due} not in this vault: import them, or name another --vault`,
      isWritten ? `Next, by the approver: nexus fiat approve ${out}` : 'Nothing was written',
    ),
  )
}

/** @throws NexusError `other-orders` if the keeper prepared them for another network, token or officer */
function requireOwn(
  due: DueOrders,
  own: Pick<DueOrders, 'chainId' | 'contract' | 'asset' | 'initiator' | 'approver'>,
): void {
  for (const field of ['chainId', 'contract', 'asset', 'initiator', 'approver'] as const)
    if (`${due[field]}` !== `${own[field]}`.toLowerCase())
      throw inputError(
        'other-orders',
        `the file of --due is for the ${field} ${due[field]}, not ${own[field]}: check your key, manifest and options`,
        { field },
      )
}
