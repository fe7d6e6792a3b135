/** Payments into the ledger and out of it. Deciding a case moves entries; only these move tokens. */
import { amountText, assetAt, parseAmount } from '@nexus/cover/onchain/asset'
import { readGrievanceToken } from '@nexus/governance/grievance/accounts'
import { paymentsTo, unpaidText } from '@nexus/governance/grievance/payments'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { required } from '../shared/fields.ts'
import { reading } from '../shared/network.ts'
import { parseAddress } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { ADDRESS, AMOUNT, approval, caseStep } from './options.ts'

const collect = transaction({
  description:
    'Pay an account everything that grievance cases owe it: compensation, settlements and returned bonds. Anyone can do this.',
  example: ADDRESS,
  args: { owner: required('address', 'Account to pay', parseAddress) },
  async plan({ owner }, { network }) {
    const { asset, bondAssets, commonsAssets, missingAssets, unpaid, calls } = await reading(() =>
      paymentsTo(network, owner),
    )
    const token = await assetAt(network, asset)
    const assets = bondAssets + commonsAssets
    const notes = unpaid.map(one => `Case ${one.caseId}: ${unpaidText(one, token)}`)
    if (assets === 0n && notes.length > 0) {
      const message = `nothing can be paid out now. ${notes.join(' ')}`
      if (missingAssets === 0n) throw inputError('compensation-missed', message, { owner })
      throw tryAgainError('still-due', message, { owner, missingAssets: `${missingAssets}` })
    }
    return {
      title: 'Pay an account what grievance cases owe it',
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
