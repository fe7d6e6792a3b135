/** Commands for the bonds from which respondents pay compensation. */

import { amountText } from '@nexus/actions/asset'
import { readGrievanceToken, viewBond } from '@nexus/governance/grievance/accounts'
import { commitBond, giveNotice, keepBond, postBond, releaseBond } from '@nexus/governance/grievance/actions/bond'
import { describeBond } from '@nexus/governance/grievance/bonds'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import { declaredCommand } from '../shared/declared.ts'
import { asPayee, optional, required } from '../shared/fields.ts'
import { rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { parseAddress } from '../shared/suite.ts'
import type { Deps } from '../shared/write.ts'
import { paying } from './declared.ts'
import { ADDRESS } from './options.ts'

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

async function showBond({ network }: Deps, respondent: Address, addedAssets = 0n) {
  const [{ bondAssets }, { token }] = await Promise.all([viewBond(network, respondent), readGrievanceToken(network)])
  const after = addedAssets > 0n ? ` → ${amountText(bondAssets + addedAssets, token)}` : ''
  return {
    effects: { respondent, bondAssets: bondAssets + addedAssets },
    rows: [
      ['respondent', respondent],
      ['bond', `${amountText(bondAssets, token)}${after}`],
    ] as const,
  }
}

const post = declaredCommand(postBond, {
  description: 'Add to a bond. You pay, for your own bond or that of another account. Anyone can do this.',
  example: '"150 nxUSD"',
  args: ['amount'],
  keys: { respondent: 'for' },
  inputs: { for: asPayee(optional('address', 'Account that the bond belongs to (default: your own)', parseAddress)) },
  ...paying,
  async show({ values: { amount, respondent } }, deps) {
    const { effects, rows } = await showBond(deps, respondent ?? deps.account.address, amount)
    return { effects: { ...effects, assets: amount }, rows }
  },
})

const commit = declaredCommand(commitBond, {
  description:
    'Commit your bond until a date, so that buyers can rely on it. Until then you cannot withdraw it or pay settlements from it.',
  example: '2029-01-01T00:00:00Z',
  args: ['until'],
  inputs: { until: required('time', 'End of the commitment (UTC), at most ten years ahead', parseUtcSeconds) },
  async show({ values }, deps) {
    const { effects, rows } = await showBond(deps, deps.account.address)
    const until = formatUtcSeconds(values.until)
    return { title: 'Commit your bond; this cannot be undone', effects: { ...effects, until }, rows }
  },
})

const notice = (action: typeof giveNotice, description: string) =>
  declaredCommand(action, { description, example: '', show: (_, deps) => showBond(deps, deps.account.address) })

const release = declaredCommand(releaseBond, {
  description:
    'Release a bond whose notice period is over, except what open cases claim. `nexus complaint collect` then pays it out. Anyone can do this.',
  example: ADDRESS,
  args: ['respondent'],
  async show({ values }, deps) {
    const { token } = await readGrievanceToken(deps.network)
    return {
      ...(await showBond(deps, values.respondent)),
      result: released => ({
        effects: { releasedAssets: released },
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
    'Give notice to take back what complaints leave of your present bond. The notice period is longer than any open case can last, and does not end before your commitment.',
  ),
  keep: notice(keepBond, 'Cancel the notice and keep your bond in place'),
  release,
}
