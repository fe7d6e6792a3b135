import { amountArgument, amountText, findAsset, parseAmount } from '@nexus/actions/asset'
import { prepareReturn } from '@nexus/funding/actions/pool'
import { canReturnTransfers, type PlainTransfer } from '@nexus/funding/chain/plain-transfers'
import { getToken, type RoundTokens } from '@nexus/funding/chain/tokens'
import { inputError } from '@nexus/kit/errors'
import { isAddressEqual } from 'viem'
import { optional, required } from '../shared/fields.ts'
import { roleOptions } from '../shared/named-calls.ts'
import type { Row } from '../shared/output.ts'
import { parseAddress } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { namedCalls, planStep } from './chain.ts'
import { BY_REVIEWER, EXAMPLE_ACCOUNT, EXAMPLE_ROUND, roundArgument } from './fields.ts'

export const CANNOT_RETURN = 'this round is of an earlier release, and cannot return plain transfers'

export const returnTransfer = transaction({
  description: `Return tokens that were sent to the address of a round by a plain transfer. ${BY_REVIEWER}`,
  example: `${EXAMPLE_ROUND} ${EXAMPLE_ACCOUNT} "500 nxUSD"`,
  args: {
    round: roundArgument,
    to: required('to', 'Address of the sender, who gets the tokens back', parseAddress),
    amount: required('amount', 'Amount with its token, such as "12.50 nxUSD"'),
  },
  options: {
    token: optional('token', 'Address or symbol of any token (default: the main token of the round)'),
    ...roleOptions,
  },
  plan: ({ round, to, amount, token: named }, { network }) =>
    planStep(network, round, async view => {
      if (!(await canReturnTransfers(network, view.round)))
        throw inputError('cannot-return', `${CANNOT_RETURN}: \`nexus round show ${round}\` says what is possible`, {
          round,
        })
      const token =
        named === undefined
          ? getToken(view, 0)
          : (view.tokens.find(({ symbol }) => symbol === named) ?? (await findAsset(network, named)))
      const assets = parseAmount(amount, token)
      if (assets === 0n) throw inputError('bad-amount', 'the amount is 0: give what was sent', { text: amount })
      return {
        title: 'Return a plain transfer',
        calls: namedCalls(prepareReturn(round, token, to, assets)),
        effects: { token: token.address, to, assets },
        rows: [
          ['amount', amountText(assets, token)],
          ['token', token.address],
          ['paid to', to],
        ],
        only: view.terms.reviewer,
      }
    }),
})

/** For `nexus round show`: each plain transfer, and what can be done with it. */
export const plainTransferRows = ({ address, tokens }: RoundTokens, transfers: readonly PlainTransfer[]): Row[] =>
  transfers.map(({ token, assets, goesTo, isReturnable }, n) => {
    const label = n === 0 ? 'plain transfers' : ''
    const unit = tokens.find(one => isAddressEqual(one.address, token))
    if (assets === null || !unit) return [label, `unknown: the token ${token} does not tell its balance`]
    const back = `the reviewer can return it: nexus round return ${address} SENDER "${amountArgument(assets, unit)}" --token ${token}`
    const onward = `anyone can send it to the ${goesTo}: nexus round fund ${address} 0`
    const ways = [isReturnable ? back : CANNOT_RETURN, ...(goesTo ? [onward] : [])]
    return [label, `${amountText(assets, unit)}; ${ways.join('; ')}`]
  })
