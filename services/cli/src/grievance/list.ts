import { type Asset, amountText, assetAt } from '@nexus/cover/onchain/asset'
import { grievanceAssets } from '@nexus/governance/grievance/accounts'
import type { CaseStanding } from '@nexus/governance/grievance/case'
import { casesOf, type Part } from '@nexus/governance/grievance/case-list'
import { openHearings } from '@nexus/governance/grievance/hearing'
import { type NextStep, nextStep, type Turn } from '@nexus/governance/grievance/next'
import { paymentsTo } from '@nexus/governance/grievance/payments'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Command } from 'commander'
import type { Address } from 'viem'
import { hearingRows } from '../dispute/words.ts'
import { withExample } from '../shared/example.ts'
import { type LookOptions, look, withLook } from '../shared/look.ts'
import type { Network } from '../shared/network.ts'
import { emit, rows } from '../shared/output.ts'
import { parseAddress } from '../shared/suite.ts'
import { ADDRESS } from './options.ts'

export function listCommand(grievance: Command): void {
  withExample(withLook(grievance.command('list')), `grievance list --account ${ADDRESS}`)
    .description(
      'List open cases and hearings on evidence, what happens next in each, and who has to act. With --account, list the cases of that account and what it can collect.',
    )
    .option('--account <address>', 'Account that is a party or an arbiter of the cases')
    .action(list)
}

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

async function list(options: LookOptions & { account?: string }): Promise<void> {
  const account = options.account === undefined ? undefined : parseAddress(options.account)
  const { cases, hearings, token, owed } = await look(options, network => read(network, account))
  const document = {
    cases: cases.map(({ standing, parts, next }) => ({
      ...{ caseId: `${standing.caseId}`, parts, state: standing.state, outcome: standing.outcome },
      ...{ complainant: standing.complainant, respondent: standing.respondent },
      claimedAssets: `${standing.claimedAssets}`,
      deadline: standing.deadline === 0 ? null : formatUtcSeconds(standing.deadline),
      ...{ waitsFor: next.turn, next: next.text },
    })),
    hearings,
    collectableAssets: owed === null ? null : `${owed}`,
  }
  emit(options.json === true, document, () =>
    [
      ...(cases.length === 0 ? [account ? `${account} has no cases.` : 'There are no open cases.'] : []),
      ...cases.map(one => caseRows(one, token)),
      ...hearings.map(one => rows(`Evidence pack ${one.aepId}`, hearingRows(one))),
      ...(owed ? [`To collect: ${amountText(owed, token)}, with \`nexus grievance collect ${account}\``] : []),
    ].join('\n'),
  )
}

async function read(network: Network, account: Address | undefined) {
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
