/** Payments into the ledger and out of it. Deciding a case moves entries; only these move tokens. */

import { type Asset, amountText, assetAt, parseAmount } from '@nexus/actions/asset'
import { readGrievanceToken } from '@nexus/governance/grievance/accounts'
import { collectOwed } from '@nexus/governance/grievance/actions/orders'
import { type Payments, paymentsTo, unpaidText } from '@nexus/governance/grievance/payments'
import { NexusError } from '@nexus/kit/errors'
import { declaredCommand } from '../shared/declared.ts'
import { required } from '../shared/fields.ts'
import { parseAddress } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { ADDRESS, AMOUNT, approval, caseStep } from './options.ts'

const unpaidNotes = ({ unpaid }: Payments, token: Asset): string[] =>
  unpaid.map(one => `Case ${one.caseId}: ${unpaidText(one, token)}`)

const collect = declaredCommand(collectOwed, {
  description:
    'Pay an account everything that complaints owe it: compensation, settlements and returned bonds. Anyone can do this.',
  example: ADDRESS,
  args: ['owner'],
  inputs: { owner: required('address', 'Account to pay', parseAddress) },
  /** The action's refusal names one case. The command lists them all. */
  async onRefusal({ exitCode, code, details }, { input }, { network }) {
    if (code !== 'still-due' && code !== 'compensation-missed') return undefined
    const payments = await paymentsTo(network, input.owner)
    const notes = unpaidNotes(payments, await assetAt(network, payments.asset))
    throw new NexusError(exitCode, code, `nothing can be paid out now. ${notes.join(' ')}`, { details })
  },
  show({ planned: { payments, token }, values: { owner } }) {
    const { bondAssets, commonsAssets, missingAssets } = payments
    const assets = bondAssets + commonsAssets
    return {
      effects: { owner, assets, missingAssets },
      rows: [
        ['recipient', owner],
        ['amount', amountText(assets, token)],
      ],
      after: async () => [`${owner} got ${amountText(assets, token)}.`, ...unpaidNotes(payments, token)].join('\n'),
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
