import { amountText, assetAt, parseAmount } from '@nexus/cover/onchain/asset'
import { grievanceAssets } from '@nexus/governance/grievance/accounts'
import { paymentsTo, unpaidText } from '@nexus/governance/grievance/payments'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import type { Command } from 'commander'
import { withWrite } from '../shared/act.ts'
import { act, type WriteOptions } from '../shared/act-by-role.ts'
import { withExample } from '../shared/example.ts'
import { parseAddress } from '../shared/suite.ts'
import { ADDRESS, AMOUNT, approval, onCase, parseCase, planOn, SEND } from './options.ts'

/** Payments into the ledger and out of it. Deciding a case moves entries; only these move tokens. */
export function moneyCommands(grievance: Command): void {
  withExample(withWrite(grievance.command('collect')), `grievance collect ${ADDRESS} ${SEND}`)
    .description(
      'Pay an account everything that grievance cases owe it: compensation, settlements and returned bonds. Anyone can do this.',
    )
    .argument('<address>', 'Account to pay')
    .action(collect)
  onCase(
    grievance,
    'forward',
    'Send money that is left over from a closed case to the commons. Anyone can do this.',
  ).action(forward)
  withExample(withWrite(grievance.command('give')), `grievance give "100 nxUSD" ${SEND}`)
    .description('Donate to the reserve that pays the arbiters. Anyone can do this.')
    .argument('<amount>', AMOUNT)
    .action(give)
}

async function collect(text: string, options: WriteOptions): Promise<void> {
  const owner = parseAddress(text)
  await act(options, async network => {
    const { asset, bondAssets, commonsAssets, missingAssets, unpaid, calls } = await paymentsTo(network, owner)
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
  })
}

async function forward(text: string, options: WriteOptions): Promise<void> {
  await act(options, network =>
    planOn(network, text, 'Send the rest of a case to the commons', {
      ...{ contract: 'GrievanceLedger', function: 'forward', args: [parseCase(text)] },
    }),
  )
}

async function give(text: string, options: WriteOptions): Promise<void> {
  await act(options, async network => {
    const { asset, spender } = await grievanceAssets(network)
    const token = await assetAt(network, asset)
    const assets = parseAmount(text, token)
    return {
      title: 'Donate to the reserve for arbiters',
      calls: [
        ...approval(asset, spender, assets),
        { contract: 'GrievanceLedger', function: 'giveToReserve', args: [assets] },
      ],
      effects: { assets: `${assets}` },
      rows: [['amount', `${amountText(assets, token)}; you cannot take this back`]],
    }
  })
}
