import { amountText } from '@nexus/actions/asset'
import { ExitCode, inputError, tryAgainError, verificationError } from '@nexus/kit/errors'
import { moneyText } from '@nexus/payments/formats/currency'
import { currencyCode, railName } from '@nexus/payments/formats/orders/order'
import { readReceiptCode } from '@nexus/payments/formats/orders/receipt-code'
import { findReceipt } from '@nexus/payments/payouts/receipt'
import { readConfirmers } from '@nexus/payout/control/confirmers'
import { withFullScan } from '@nexus/runtime/events/reader'
import type { PublicClient } from 'viem'
import { readCardsBeside } from '../shared/cards.ts'
import { trustOf } from '../shared/event-indexes.ts'
import { lastStores, runAt } from '../shared/last-run.ts'
import { findStatement, statementJson, statementText } from '../shared/line-statement.ts'
import { type LookOptions, look } from '../shared/look.ts'
import type { CommandNetwork } from '../shared/network.ts'
import { emit, rows } from '../shared/output.ts'

const MEANINGS = {
  none: 'the contract does not know this order',
  open: 'both officers have approved it, and the provider has not taken it yet',
  sent: 'the provider has taken it, and the payment committee has not confirmed the payment yet',
  paid: 'the payment committee has confirmed the payment. If it did not arrive, a later answer can reverse that',
  returned: 'it was not paid, and the money is owed to the person again',
} as const

const CONFIRMERS = {
  provider: 'the provider also confirms its own payments',
  one: 'one organisation confirms payments alone. If it is the provider, it confirms itself',
  unchecked: 'nobody has checked that those who confirm payments are separate from the provider',
} as const

/** A practice run that has ended serves nothing, so its stores are its folders. */
const listStores = async ({ listSource, manifest }: CommandNetwork, { dir }: LookOptions) =>
  listSource ? lastStores(runAt(dir)) : (manifest.publicStores ?? [])

/** Shows the payment of a receipt from public records. It needs no vault, and names no person. */
export async function checkReceipt(text: string, options: LookOptions): Promise<void> {
  const wanted = readReceiptCode(text)
  if (!wanted)
    throw inputError('bad-receipt-code', `invalid receipt code "${text}": expected 9 to 20 letters and digits`, {
      text,
    })
  const { code } = wanted
  const looked = await look(options, async network => {
    const found = await findReceipt(network, wanted).catch(error => {
      if (!trustOf(network.client).trustedIndexes || error.exitCode === ExitCode.tryAgain) throw error
      // Only a scan may say that there is no such payment.
      const client = withFullScan(network.client as PublicClient) as CommandNetwork['client'] // it keeps the chain
      return findReceipt({ ...network, client }, wanted)
    })
    const inRun = found.inRun?.()
    const cards = await readCardsBeside(options.manifest)
    return {
      ...found,
      statement: inRun && (await findStatement(network, await listStores(network, options), inRun.view, inRun.found)),
      confirmers: await readConfirmers(
        network,
        { account: found.order.provider },
        Date.parse(found.approvedAt) / 1_000,
        cards,
      ),
      trust: trustOf(network.client),
    }
  })
  const { orderId, order, account, asset, approvedAt, state, transaction, confirmers, line, statement, trust } = looked
  const currency = currencyCode(order.currency)
  const { amount, assets, provider } = order
  const rail = railName(order.rail)
  const meaning = rail === 'token' ? 'the contract has sent the tokens to the person' : MEANINGS[state]
  const document = {
    code,
    state,
    orderId,
    amount,
    currency,
    assets,
    asset: asset.address,
    account,
    provider,
    rail,
    approvedAt,
    transaction,
    confirmers,
    ...(line && { line }),
    ...(statement && { statement: statementJson(statement) }),
    ...trust,
  }
  const payment = rows(`${code}: ${state}`, [
    ['payment', `${moneyText(amount, currency)} for ${amountText(assets, asset)}`],
    ['state', meaning],
    line
      ? ['line', `${line.number} of run ${line.runId}: nexus reconstruct ${code} recomputes it`]
      : ['account on the list', account],
    ['provider', `${provider}, by ${rail}`],
    ...(rail === 'token' ? [] : [['confirmation', CONFIRMERS[confirmers]] as const]),
    ['approved', `${approvedAt}, in ${transaction}`],
  ])
  emit(options.json === true, document, () => [payment, ...(statement ? statementText(statement) : [])].join('\n'))
  if (state === 'open' || state === 'sent') throw tryAgainError('not-paid-yet', `${code}: ${meaning}`, { code, state })
  if (state !== 'paid') throw verificationError('not-paid', `${code}: ${meaning}`, { code, state })
}
