import { writeFile } from 'node:fs/promises'
import path from 'node:path'
import { hashReason } from '@nexus/actions/reasons'
import { namePayments } from '@nexus/actions/twins'
import { readCallsFile } from '@nexus/governance/calls-file'
import type { Rail } from '@nexus/governance/contracts'
import { asRailReads, callLines, decodeCalls } from '@nexus/governance/decode'
import { planMembers } from '@nexus/governance/rail/actions/members'
import type { ProposalPlan } from '@nexus/governance/rail/calls'
import { nameConsenter } from '@nexus/governance/rail/consenter'
import { parseEffects } from '@nexus/governance/rail/effects'
import { proposalDocument } from '@nexus/governance/rail/proposal'
import { railNumberIn, resolveMember } from '@nexus/governance/rail/rail-file'
import { railTreasury } from '@nexus/governance/treasury/rail'
import { inputError } from '@nexus/kit/errors'
import { type ProposeToRailParameters, prepareProposeToRail } from '@nexus/lib/actions/propose-to-rail'
import { changeRows, warningRows } from '../nvm/rows.ts'
import { action } from '../shared/define.ts'
import { sending } from '../shared/example.ts'
import { type Input, optional, optionalList, required } from '../shared/fields.ts'
import { readJson } from '../shared/files.ts'
import { openNetwork, withChainErrors } from '../shared/network.ts'
import { emit, listed, rows } from '../shared/output.ts'
import { againOption, warnOfLateTwins } from '../shared/payees.ts'
import { asVerdict } from '../shared/refusal.ts'
import { namesKey } from '../shared/signer.ts'
import { parseAddress, parseAepId } from '../shared/suite.ts'
import { transact, writeOptions } from '../shared/transact.ts'
import { transaction } from '../shared/transaction.ts'
import { exportOptions, isExport } from '../shared/unsigned.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { byAnyone, byMember, CALLS, railIn, railOptions, textOf } from './options.ts'
import { checkReplaced } from './replaced.ts'
import { contentRows, rawCalls } from './text.ts'

const PACK = '0x9a40c7d1b3e85f62a7c90e14d8b36f25c1e7a04bd92f8365e0b1c4a7f6d83e59'

function showProposing(plan: ProposalPlan, consenter?: string): Plan {
  const { calls, proposalId, railId, proposal, content } = plan
  return {
    calls,
    effects: { proposalId, rail: railId, governor: proposal.governor, description: proposal.description, ...content },
    text: rows(`Propose to rail ${railId}`, [
      ...warningRows(plan),
      ['proposal', `${proposalId}`],
      ...changeRows(plan),
      ...contentRows(content, consenter),
    ]),
  }
}

/** The second proposal of `out.json` goes to `out-2.json`. */
function nameFile(out: string | undefined, { proposalId }: ProposalPlan, index: number): string {
  if (out === undefined) return `proposal-${proposalId}.json`
  const { dir, name, ext } = path.parse(out)
  return index === 0 ? out : path.join(dir, `${name}-${index + 1}${ext}`)
}

/** Saves each proposal before it is sent, so that the same one can be sent again if the transaction is lost. */
export async function planAndSave(
  { network, account }: Deps,
  rail: Rail,
  draft: Omit<ProposeToRailParameters, 'manifest' | 'rail'>,
  out: string | undefined,
): Promise<Plan> {
  const { client, manifest } = network
  const prepared = await withChainErrors(() =>
    prepareProposeToRail(client, { ...draft, rail: rail.id, manifest, account }),
  )
  const saved = prepared.proposals.map((plan, n) => ({
    ...showProposing(plan, nameConsenter(manifest)),
    proposal: plan.proposal,
    file: nameFile(out, plan, n),
  }))
  for (const { file, proposal } of saved) await checkReplaced(network, file, proposal, draft.again)
  const files = saved.map(({ file }) => file)
  const proposalIds = saved.map(({ proposal }) => proposal.proposalId)
  const note = `These are ${saved.length} proposals, so that nobody stops the others by leaving. Each needs its own vote: ${files.join(', ')}`
  return {
    calls: prepared.calls,
    text: [...saved.map(({ text }) => text), ...(saved.length > 1 ? [note] : [])].join('\n\n'),
    effects: { ...saved[0]?.effects, file: files[0], proposalIds, files },
    ...(namePayments(prepared.proposal.calls).length > 0 && {
      after: () => warnOfLateTwins(railTreasury(network, rail), `${prepared.proposalId}`),
    }),
    async before() {
      for (const { file, proposal } of saved)
        await writeFile(file, `${JSON.stringify(proposalDocument(proposal), null, 2)}\n`)
    },
  }
}

export const draftOptions = {
  description: required('text|file', 'Reason for the proposal, as text or as a .md or .txt file'),
  cite: optionalList(
    'evidence-id',
    'IDs of the evidence packs that the proposal is based on. It cannot be executed if one of them is void',
    parseAepId,
  ),
  out: optional('file', 'Where to save the proposal before it is sent (default: proposal-ID.json)'),
}

export const propose = transaction({
  description:
    'Propose calls for the members of a rail to vote on. Needs as many votes as the rail requires of proposers.',
  example: `--calls calls.json --description "Repair the river gauge" --cite ${PACK} --effects simulation.json`,
  options: {
    ...railOptions,
    calls: required('file', `Calls to execute: ${CALLS}`),
    ...draftOptions,
    ...againOption,
    effects: optional(
      'file',
      'Output of `nexus rail simulate --json`. Execution fails if the calls then change anything else',
    ),
  },
  ...byAnyone,
  async plan(input, deps) {
    const rail = await railIn(deps.network, input.rail)
    const draft = {
      again: input.again,
      calls: readCallsFile(await readJson(input.calls), deps.network.manifest, rail, input.calls),
      description: await textOf(input.description),
      citedAeps: input.cite,
      effects: input.effects ? parseEffects(await readJson(input.effects)) : undefined,
    }
    return planAndSave(deps, rail, draft, input.out)
  },
})

function parseReason(text: string): string {
  if (text.trim() !== '') return text
  throw inputError('no-reason', '--reason is empty: give the reason to admit this account')
}

const joinOptions = {
  ...railOptions,
  reason: required('text', 'Reason to admit the account. The proposal has the text, the call its hash', parseReason),
  account: optional(
    'address',
    'Account that joins, or the number of a rail that joins (default: the account of the key)',
    text => railNumberIn(text) ?? parseAddress(text),
  ),
  out: optional('file', 'Where to save the proposal or, without a key, the calls'),
  ...exportOptions,
  ...writeOptions,
}
type JoinOptions = Input<typeof joinOptions>

export const join = action({
  description:
    'Propose that an account becomes a member of a rail. Without a key, only prepare the calls, for a member to propose.',
  example: `--reason "Runs the gauge at the old bridge" ${sending}`,
  options: joinOptions,
  run(input) {
    const { account } = input
    if (namesKey(input) || input.safe || isExport(input))
      return transact(input, deps => planJoin(deps, input), byMember)
    if (account) return asVerdict(() => printAdmission(account, input))
    throw inputError('no-account', 'no account given: use --account ADDRESS, or a key with --key-env or --keystore')
  },
})

/** @param member an address, or the number of a rail */
async function draftAdmission(network: Deps['network'], member: string, input: JoinOptions) {
  const rail = await railIn(network, input.rail)
  const account = parseAddress(await withChainErrors(() => resolveMember(network, member)))
  const admission = { kind: 'admit', accounts: [account] } as const
  const calls = await withChainErrors(() => planMembers(network, rail, admission, hashReason(input.reason)))
  return { rail, calls, description: `Admit ${account}: ${input.reason}` }
}

async function planJoin(deps: Deps, input: JoinOptions): Promise<Plan> {
  const { rail, ...draft } = await draftAdmission(deps.network, input.account ?? deps.account.address, input)
  return planAndSave(deps, rail, draft, input.out)
}

async function printAdmission(account: string, input: JoinOptions): Promise<void> {
  const { out } = input
  const network = await openNetwork(input)
  const { rail, calls: admission, description } = await draftAdmission(network, account, input)
  const decoded = await decodeCalls(asRailReads(network.manifest, rail), admission)
  const calls = rawCalls(decoded)
  if (out) await writeFile(out, `${JSON.stringify(calls, null, 2)}\n`)
  emit(input.json === true, { calls, description, rail: rail.id, decoded: decoded[0] }, () =>
    rows(`Calls for a member of rail ${rail.id} to propose`, [
      ...listed('action', callLines(decoded)),
      ['calls', out ?? JSON.stringify(calls)],
      ['description', description],
    ]),
  )
}
