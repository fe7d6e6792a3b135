/** Payments into the ledger and out of it. Deciding a case moves entries; only these move tokens. */

import { type Asset, amountText, assetAt, parseAmount } from '@nexus/actions/asset'
import { Refusal } from '@nexus/actions/message'
import { readGrievanceToken } from '@nexus/governance/grievance/accounts'
import { collectOwed } from '@nexus/governance/grievance/actions/orders'
import { type Payments, paymentsTo, unpaidText } from '@nexus/governance/grievance/payments'
import { NexusError } from '@nexus/kit/errors'
import type { Address } from 'viem'
import { required } from '../shared/fields.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import { parseAddress } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { planAction } from './declared.ts'
import { ADDRESS, AMOUNT, approval, caseStep } from './options.ts'

const unpaidNotes = ({ unpaid }: Payments, token: Asset): string[] =>
  unpaid.map(one => `Case ${one.caseId}: ${unpaidText(one, token)}`)

/** The action's refusal names one case. The command lists them all. */
async function addUnpaid(network: CommandNetwork, owner: Address, error: unknown): Promise<never> {
  if (!(error instanceof Refusal) || error.code === 'would-revert') throw error
  const payments = await withChainErrors(() => paymentsTo(network, owner))
  const notes = unpaidNotes(payments, await assetAt(network, payments.asset))
  throw new NexusError(error.exitCode, error.code, `nothing can be paid out now. ${notes.join(' ')}`, {
    details: error.details,
  })
}

const collect = transaction({
  description:
    'Pay an account everything that complaints owe it: compensation, settlements and returned bonds. Anyone can do this.',
  example: ADDRESS,
  args: { owner: required('address', 'Account to pay', parseAddress) },
  async plan(input, deps) {
    const { owner } = input
    const { calls, payments, token } = await planAction(deps, input, collectOwed, { owner }).catch(error =>
      addUnpaid(deps.network, owner, error),
    )
    const { bondAssets, commonsAssets, missingAssets } = payments
    const assets = bondAssets + commonsAssets
    const notes = unpaidNotes(payments, token)
    return {
      title: 'Pay an account what complaints owe it',
      calls,
      effects: { owner, assets: `${assets}`, missingAssets: `${missingAssets}` },
      rows: [
        ['recipient', owner],
        ['amount', amountText(assets, token)],
        ...(missingAssets === 0n ? [] : [['still due', amountText(missingAssets, token)] as const]),
      ],
      after: async () => [`${owner} got ${amountText(assets, token)}.`, ...notes].join('\n'),
    }
  },
})

const forward = caseStep({
  contract: 'GrievanceLedger',
  function: 'forward',
  title: 'Send the rest of a case to the commons',
  description: 'Send money that is left over from a closed case to the commons. Anyone can do this.',
})

const give = transaction({
  description: 'Donate to the reserve that pays the arbiters. Anyone can do this.',
  example: '"100 nxUSD"',
  args: { amount: required('amount', AMOUNT) },
  async plan({ amount }, { network }) {
    const { token, spender } = await readGrievanceToken(network)
    const assets = parseAmount(amount, token)
    return {
      title: 'Donate to the reserve for arbiters',
      calls: [
        ...approval(token.address, spender, assets),
        { contract: 'GrievanceLedger', function: 'giveToReserve', args: [assets] },
      ],
      effects: { assets: `${assets}` },
      rows: [['amount', `${amountText(assets, token)}; you cannot take this back`]],
    }
  },
})

export const money = { collect, forward, give }
