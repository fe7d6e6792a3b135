/** Commands for the bonds from which respondents pay compensation. */

import { amountText, parseAmount } from '@nexus/actions/asset'
import { readGrievanceToken, viewBond } from '@nexus/governance/grievance/accounts'
import { commitBond, giveNotice, keepBond, postBond, releaseBond } from '@nexus/governance/grievance/actions/bond'
import { describeBond } from '@nexus/governance/grievance/bonds'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import { asPayee, optional, required } from '../shared/fields.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import { rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { parseAddress } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { planAction } from './declared.ts'
import { ADDRESS, AMOUNT } from './options.ts'

const respondentArgument = { respondent: required('address', 'Account of the respondent', parseAddress) }

const show = query({
  description: 'Show the bond of a respondent, when it can be released, and what complaints owe the account',
  example: ADDRESS,
  args: respondentArgument,
  async read({ respondent }, network) {
    const [bond, { token }] = await Promise.all([describeBond(network, respondent), readGrievanceToken(network)])
    const releasableAt = bond.releasableAt === null ? null : formatUtcSeconds(bond.releasableAt)
    const committedUntil = bond.committedUntil === null ? undefined : formatUtcSeconds(bond.committedUntil)
    return { bond: { respondent, ...bond, releasableAt, committedUntil }, token }
  },
  json: ({ bond }) => bond,
  text({ bond, token }) {
    const { claimedAssets, noticedAssets, releasableAt } = bond
    return rows(bond.respondent, [
      ['bond', amountText(bond.bondAssets, token)],
      ...(claimedAssets === null ? [] : [['open claims', amountText(claimedAssets, token)] as const]),
      ['for new cases', amountText(bond.forNewCasesAssets, token)],
      ...(bond.committedUntil ? [['committed', `until ${bond.committedUntil}`] as const] : []),
      [
        'notice',
        releasableAt ? `${amountText(noticedAssets, token)} can be released from ${releasableAt}` : 'none given',
      ],
      ['to collect', amountText(bond.owedAssets, token)],
    ])
  },
})

async function readBond(network: CommandNetwork, respondent: Address) {
  const [{ bondAssets }, ledger] = await Promise.all([
    withChainErrors(() => viewBond(network, respondent)),
    readGrievanceToken(network),
  ])
  return { bondAssets, ...ledger }
}

const post = transaction({
  description: 'Add to a bond. You pay, for your own bond or that of another account. Anyone can do this.',
  example: '"150 nxUSD"',
  args: { amount: required('amount', AMOUNT) },
  options: { for: asPayee(optional('address', 'Account that the bond belongs to (default: your own)', parseAddress)) },
  async plan(input, deps) {
    const respondent = input.for ?? deps.account.address
    const { bondAssets, token } = await readBond(deps.network, respondent)
    const assets = parseAmount(input.amount, token)
    return {
      title: 'Add to a bond',
      calls: (await planAction(deps, input, postBond, { amount: assets, respondent })).calls,
      effects: { respondent, assets: `${assets}`, bondAssets: `${bondAssets + assets}` },
      rows: [
        ['respondent', respondent],
        ['bond', `${amountText(bondAssets, token)} → ${amountText(bondAssets + assets, token)}`],
      ],
    }
  },
})

const commit = transaction({
  description:
    'Commit your bond until a date, so that buyers can rely on it. Until then you cannot withdraw it or pay settlements from it.',
  example: '2029-01-01T00:00:00Z',
  args: { until: required('time', 'End of the commitment (UTC), at most ten years ahead', parseUtcSeconds) },
  async plan(input, deps) {
    const [{ until }, respondent] = [input, deps.account.address]
    const { calls } = await planAction(deps, input, commitBond, { until })
    const { bondAssets, token } = await readBond(deps.network, respondent)
    return {
      title: 'Commit your bond; this cannot be undone',
      calls,
      effects: { respondent, bondAssets: `${bondAssets}`, until: formatUtcSeconds(until) },
      rows: [
        ['bond', amountText(bondAssets, token)],
        ['until', formatUtcSeconds(until)],
      ],
    }
  },
})

const notice = (action: typeof giveNotice, title: string, description: string) =>
  transaction({
    description,
    example: '',
    async plan(input, deps) {
      const respondent = deps.account.address
      const { bondAssets, token } = await readBond(deps.network, respondent)
      return {
        title,
        calls: (await planAction(deps, input, action, {})).calls,
        effects: { respondent, bondAssets: `${bondAssets}` },
        rows: [['bond', amountText(bondAssets, token)]],
      }
    },
  })

const release = transaction({
  description:
    'Release a bond whose notice period is over, except what open cases claim. `nexus complaint collect` then pays it out. Anyone can do this.',
  example: ADDRESS,
  args: respondentArgument,
  async plan(input, deps) {
    const { respondent } = input
    const { bondAssets, token } = await readBond(deps.network, respondent)
    return {
      title: 'Release the bond of a respondent',
      calls: (await planAction(deps, input, releaseBond, { respondent })).calls,
      effects: { respondent, bondAssets: `${bondAssets}` },
      rows: [
        ['respondent', respondent],
        ['bond', amountText(bondAssets, token)],
      ],
      result: released => ({
        effects: { releasedAssets: `${released}` },
        rows: [['released', amountText(released as bigint, token)]], // what release returns
      }),
    }
  },
})

export const bonds = {
  show,
  post,
  commit,
  announce: notice(
    giveNotice,
    'Give notice to take your bond back',
    'Give notice to take back what complaints leave of your present bond. The notice period is longer than any open case can last, and does not end before your commitment.',
  ),
  keep: notice(keepBond, 'Cancel the notice', 'Cancel the notice and keep your bond in place'),
  release,
}
