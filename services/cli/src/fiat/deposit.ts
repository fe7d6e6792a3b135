import { amountText, parseAmount } from '@nexus/actions/asset'
import { planSurplus } from '@nexus/payments/payouts/runs/surplus'
import { depositCalls, ordersAt, withdrawCall } from '@nexus/payments/store/onchain/contract'
import { findEscrow } from '@nexus/payments/store/onchain/deposits'
import { flag, required } from '../shared/fields.ts'
import { rows } from '../shared/output.ts'
import { transaction } from '../shared/transaction.ts'
import { assetField } from './fields.ts'
import { tokenOf } from './shared.ts'

const options = {
  asset: assetField,
  singleOrders: flag('Where people are paid in runs: use the separate deposit for single orders'),
}

export const deposit = transaction({
  description: 'As a provider: deposit money for bonds. Each order needs a bond of the same amount.',
  example: '"5000 USDC"',
  args: { amount: required('amount', 'Amount with its token, such as "5000 USDC"') },
  options,
  requires: ordersAt,
  async plan(input, { network, account }) {
    const asset = await tokenOf(network, input.asset)
    const assets = parseAmount(input.amount, asset)
    return {
      calls: depositCalls(
        network.manifest,
        account.address,
        asset.address,
        assets,
        findEscrow(network.manifest, input.singleOrders),
      ),
      effects: { provider: account.address, assets },
      text: rows('Deposit money for bonds', [['amount', amountText(assets, asset)]]),
    }
  },
})

export const withdraw = transaction({
  description: 'As a provider: take out money that no order needs as a bond',
  example: '"5000 USDC"',
  args: { amount: required('amount', 'Amount with its token, such as "5000 USDC"') },
  options,
  requires: ordersAt,
  async plan(input, { network, account }) {
    const asset = await tokenOf(network, input.asset)
    const assets = parseAmount(input.amount, asset)
    const escrow = findEscrow(network.manifest, input.singleOrders)
    const surplus = escrow === network.manifest.payoutRuns ? await planSurplus(network, account.address) : []
    return {
      calls: [...surplus, withdrawCall(network.manifest, asset.address, assets, escrow)],
      effects: { provider: account.address, assets },
      text: rows('Withdraw money', [['amount', amountText(assets, asset)]]),
    }
  },
})
