import { amountArgument, amountText, findAsset } from '@nexus/actions/asset'
import { returnAnyToken } from '@nexus/funding/actions/pool'
import type { PlainTransfer } from '@nexus/funding/chain/plain-transfers'
import type { RoundTokens } from '@nexus/funding/chain/tokens'
import { isAddressEqual } from 'viem'
import { optional, required } from '../shared/fields.ts'
import { roleOptions } from '../shared/named-calls.ts'
import type { Row } from '../shared/output.ts'
import { parseAddress } from '../shared/suite.ts'
import { readReviewer, roundCommand } from './declared.ts'
import { BY_REVIEWER, EXAMPLE_ACCOUNT, EXAMPLE_ROUND } from './fields.ts'

const CANNOT_RETURN = 'this round is of an earlier release, and cannot return plain transfers'

export const returnTransfer = roundCommand(returnAnyToken, {
  description: `Return tokens that were sent to the address of a round by a plain transfer. ${BY_REVIEWER}`,
  example: `${EXAMPLE_ROUND} ${EXAMPLE_ACCOUNT} "500 nxUSD"`,
  args: ['to', 'amount'],
  inputs: {
    to: required('to', 'Address of the sender, who gets the tokens back', parseAddress),
    amount: required('amount', 'Amount with its token, such as "12.50 nxUSD"'),
    token: optional('token', 'Address or symbol of any token (default: the main token of the round)'),
    ...roleOptions,
  },
  keys: { asset: null },
  async read({ token }, view, { network }) {
    if (token === undefined) return { asset: view.terms.asset }
    return { asset: (view.tokens.find(({ symbol }) => symbol === token) ?? (await findAsset(network, token))).address }
  },
  only: readReviewer,
  show: ({ values: { asset, amount }, input: { to } }) => ({
    effects: { token: asset, to, assets: amount },
    rows: [['token', asset]],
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
