/** Plan and apply need the pricing code, which the other commands of a rail do not load. */

import { stoppedLines, wouldHavePaidLines } from '@nexus/cover/rehearsal/result'
import { applyRail, type PlannedVote, planRail, type RailDeps, type RailPlan } from '@nexus/deploy/rail/apply'
import { EVIDENCE_DATASET } from '@nexus/evidence/indices/pin'
import { nameConsenter } from '@nexus/governance/rail/consenter'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { prepareRehearsedOpening } from '@nexus/lib/opening'
import { readPoolFile, readPoolHistories, readPoolSources } from '../pool/pool-file.ts'
import type { Input } from '../shared/fields.ts'
import { readJson } from '../shared/files.ts'
import type { lookOptions } from '../shared/look.ts'
import { type CommandNetwork, openNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { withCommandWords } from '../shared/remedies.ts'
import { signerOf } from '../shared/signer.ts'
import { confirmAndExecute, type writeOptions } from '../shared/transact.ts'
import { charterDeps } from './charter.ts'

const ASK_OPERATORS = "after the vote, apply writes that request for the network's admin, as rail.services.json"

export const createRailDeps = (network: CommandNetwork, railFile: string): RailDeps => ({
  ...charterDeps(railFile),
  network,
  readJson,
  sayName: console.error,
  async preparePool({ account }, file) {
    const written = await readPoolFile(file)
    const pool = {
      ...written,
      sources: await readPoolSources(file, written, []),
      histories: await readPoolHistories(file, written),
    }
    // Operators learn of the sources from this apply, and an opening binds no money. Each sale and commitment checks them.
    const parameters = { manifest: network.manifest, account, pool, allowUnmeasured: true }
    const { poolId, calls, findings, offers } = await prepareRehearsedOpening(network.client, parameters)
    const rehearsals = offers.flatMap(({ rehearsal }) => rehearsal ?? [])
    // An index over rails has no past before its members have joined, so that is no news.
    const feeds = rehearsals.flatMap(one => one.feeds).filter(({ dataset }) => dataset !== EVIDENCE_DATASET)
    return {
      poolId,
      calls,
      warnings: [
        ...findings.map(({ code, message }) => (code === 'not-measured' ? `${message}: ${ASK_OPERATORS}` : message)),
        ...wouldHavePaidLines(rehearsals),
        ...stoppedLines(rehearsals),
        ...new Set(
          feeds.flatMap(one => (one.status === 'not-rehearsed' ? `it is sold as not rehearsed: ${one.reason}` : [])),
        ),
      ],
    }
  },
})

const section = (title: string, lines: readonly string[]) =>
  lines.length > 0 ? [title, ...lines.map(line => `  ${line}`)] : []

function voteLines(
  { motions, proposeFrom, executedAt, deadline, needsConsent }: PlannedVote,
  consenter: string,
): string[] {
  const who = needsConsent ? `A vote and the ${consenter}'s consent` : 'A vote'
  return section(
    `${who}, from ${proposeFrom} to ${executedAt}${deadline ? `; it must be executed before ${deadline}` : ''}`,
    motions,
  )
}

function planText(
  { manifest }: CommandNetwork,
  plan: RailPlan,
  done: readonly string[] = [],
  names: readonly string[] = [],
): string {
  const { name, rail, treasury, register, round, pools, changes } = plan
  const addresses = [
    ...Object.entries({ treasury, register, round }),
    ...Object.entries(pools).map(([playbook, id]) => [`pool ${playbook}`, id]),
  ]
  return [
    `${name}: ${rail === null ? 'not open yet' : `rail ${rail}`}`,
    ...addresses.flatMap(([label, value]) => (value ? `  ${label}: ${value}` : [])),
    ...(names.length > 0 ? [`  names: ${names.join(', ')}`] : []),
    ...(done.length > 0 ? section('Done', done) : section('To know', plan.facts)),
    ...(changes.length + done.length > 0 ? section('The next apply will', changes) : ['Nothing to do now.']),
    ...plan.votes.flatMap(vote => voteLines(vote, nameConsenter(manifest))),
    ...section('Can never be changed', plan.permanent),
    ...section('Who acts next', plan.waits),
    ...section('Warnings', plan.warnings),
  ]
    .map(printable)
    .join('\n')
}

export async function showPlan(input: Input<typeof lookOptions> & { file: string }): Promise<void> {
  const network = await openNetwork(input)
  const plan = await planRail(createRailDeps(network, input.file), input.file)
  emit(input.json === true, plan, () => planText(network, plan))
}

export async function runApply(
  input: Input<typeof writeOptions> & { file: string; allowUnmeasured?: boolean | undefined },
): Promise<void> {
  if (input.dryRun) return showPlan(input)
  const network = await openNetwork(input)
  const deps = createRailDeps(network, input.file)
  const account = await signerOf(input)
  let shown: readonly string[] = []
  async function confirm(plan: RailPlan): Promise<boolean> {
    shown = plan.warnings
    const execute = async () => ({ json: {}, text: '' })
    return (await confirmAndExecute(input, { effects: {}, text: planText(network, plan), execute })).document.sent
  }
  const say = (line: string) => process.stderr.write(`${printable(line)}\n`)
  const { done, refused, left, names } = await applyRail(deps, {
    fileName: input.file,
    account,
    say,
    confirm,
    allowUnmeasured: input.allowUnmeasured,
    reword: withCommandWords,
  })
  emit(input.json === true, { done, refused, left }, () =>
    planText(network, { ...left, warnings: left.warnings.filter(text => !shown.includes(text)) }, done, names),
  )
  if (refused.length > 0) throw inputError('partly-applied', refused.join('; '), { refused })
}
