import { type Asset, amountText, assetAt } from '@nexus/actions/asset'
import { grievanceAssets } from '@nexus/governance/grievance/accounts'
import type { CaseStanding } from '@nexus/governance/grievance/case'
import { casesOf, type Part } from '@nexus/governance/grievance/case-list'
import { openHearings } from '@nexus/governance/grievance/hearing'
import { type NextStep, nextStep, type Turn } from '@nexus/governance/grievance/next'
import { paymentsTo } from '@nexus/governance/grievance/payments'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import { hearingRows } from '../dispute/words.ts'
import { optional } from '../shared/fields.ts'
import type { CommandNetwork } from '../shared/network.ts'
import { rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { parseAddress } from '../shared/suite.ts'
import { ADDRESS } from './options.ts'

interface Listed {
  standing: CaseStanding
  parts: Part[]
  next: NextStep
}

/** Whom a case waits for. */
const names: Record<Turn, string> = {
  respondent: 'the respondent',
  parties: 'both sides',
  draw: 'the draw',
  arbiters: 'the arbiters',
  anyone: 'anyone',
  nobody: 'nobody',
}

export const list = query({
  description:
    'List open cases and hearings on evidence, what happens next in each, and who has to act. With --account, list the cases of that account and what it can collect.',
  example: `--account ${ADDRESS}`,
  options: { account: optional('address', 'Account that is a party or an arbiter of the cases', parseAddress) },
  read: ({ account }, network) => read(network, account),
  json: ({ cases, hearings, owed }) => ({
    cases: cases.map(({ standing, parts, next }) => ({
      caseId: `${standing.caseId}`,
      parts,
      state: standing.state,
      outcome: standing.outcome,
      complainant: standing.complainant,
      respondent: standing.respondent,
      claimedAssets: `${standing.claimedAssets}`,
      deadline: standing.deadline === 0 ? null : formatUtcSeconds(standing.deadline),
      waitsFor: next.turn,
      next: next.text,
    })),
    hearings,
    collectableAssets: owed === null ? null : `${owed}`,
  }),
  text: ({ cases, hearings, token, owed }, { account }) =>
    [
      ...(cases.length === 0 ? [account ? `${account} has no cases.` : 'There are no open cases.'] : []),
      ...cases.map(one => caseRows(one, token)),
      ...hearings.map(one => rows(`Evidence pack ${one.aepId}`, hearingRows(one))),
      ...(owed ? [`To collect: ${amountText(owed, token)}, with \`nexus complaint collect ${account}\``] : []),
    ].join('\n'),
})

async function read(network: CommandNetwork, account: Address | undefined) {
  const found = await casesOf(network, account)
  const [{ asset }, payments, hearings, cases] = await Promise.all([
    grievanceAssets(network),
    account ? paymentsTo(network, account) : null,
    openHearings(network, account),
    Promise.all(found.map(async one => ({ ...one, next: await nextStep(network, one.standing) }))),
  ])
  const owed = payments && payments.bondAssets + payments.commonsAssets
  return { cases, hearings, token: await assetAt(network, asset), owed }
}

const caseRows = ({ standing, parts, next }: Listed, token: Asset): string =>
  rows(`Case ${standing.caseId}`, [
    ['complaint', `${standing.complainant} against ${standing.respondent}`],
    ...(parts.length > 0 ? [['your part', parts.join(', ')] as const] : []),
    ['asks for', amountText(standing.claimedAssets, token)],
    ...(next.turn === 'nobody' ? [] : [['waits for', names[next.turn]] as const]),
    ['next', next.text],
  ])
