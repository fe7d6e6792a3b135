import { amountText } from '@nexus/actions/asset'
import { collectOwed, collectPayouts, forfeitMilestones } from '@nexus/funding/actions/payouts'
import { getToken, type RoundTokens } from '@nexus/funding/chain/tokens'
import { optional, required } from '../shared/fields.ts'
import { parseAddress } from '../shared/suite.ts'
import type { SentCall } from '../shared/write.ts'
import { tokenNamed } from './chain.ts'
import { decisionOptions, readReviewer, roundCommand, showAssets } from './declared.ts'
import { BY_REVIEWER, EXAMPLE_ACCOUNT, EXAMPLE_ROUND, projectArgument, tokenField } from './fields.ts'

/** A round keeps what its token refuses to transfer, and the transaction still succeeds. */
export function describeOwed(
  { address, tokens }: Omit<RoundTokens, 'terms'>,
  sent: readonly Pick<SentCall, 'events'>[],
): string {
  const failed = sent.flatMap(({ events }) => events).filter(({ event }) => event === 'PaymentOwed')
  return failed
    .map(({ args }) => {
      const index = tokens.findIndex(token => token.address.toLowerCase() === `${args['token']}`.toLowerCase())
      const amount = amountText(BigInt(`${args['assets']}`), getToken({ tokens }, index))
      return `WARNING: ${amount} did not arrive, because the token refused the transfer. The round keeps it: nexus round owed ${address} ${args['to']} --token ${index}`
    })
    .join('\n')
}

export const collect = roundCommand(collectPayouts, {
  description:
    'Pay a project its donations and the released part of its match. Anyone can do this; only the recipient can choose another address with --to.',
  example: `${EXAMPLE_ROUND} 0`,
  args: ['project'],
  inputs: {
    project: projectArgument,
    to: optional('address', 'Pay to this address instead of the recipient', parseAddress),
  },
  show: ({ planned: { payouts }, values, input, view }) => ({
    effects: {
      to: input.to ?? view.round.projects[values.project]?.recipient,
      pays: payouts.map(({ call, token, assets }) => ({ what: call.functionName, token, assets })),
    },
    after: async sent => describeOwed(view, sent),
  }),
})

export const forfeit = roundCommand(forfeitMilestones, {
  description: `Cancel all milestone payments of a project that are not released yet. ${BY_REVIEWER}`,
  example: `${EXAMPLE_ROUND} 1 --reason "no seed was sown"`,
  args: ['project'],
  inputs: { project: projectArgument, ...decisionOptions },
  only: readReviewer,
  show: ({ view }) => ({ result: showAssets('left over', getToken(view, 0)) }),
})

export const owed = roundCommand(collectOwed, {
  description:
    'Repeat a payment that failed earlier, such as a refused token transfer. Anyone can do this; only the account it is owed to can choose another address with --to.',
  example: `${EXAMPLE_ROUND} ${EXAMPLE_ACCOUNT}`,
  args: ['from'],
  inputs: {
    from: required('from', 'Address of the account that the payment is owed to', parseAddress),
    token: tokenField,
    to: optional('address', 'Pay to this address instead', parseAddress),
  },
  read: ({ token }, view) => ({ token: tokenNamed(view, token) }),
  show({ values, input: { from, to = from }, view }) {
    const token = getToken(view, values.token ?? 0)
    return { effects: { token: token.address, from, to }, result: showAssets('amount', token) }
  },
})
