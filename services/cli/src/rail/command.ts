import path from 'node:path'
import { nameConsenter } from '@nexus/governance/rail/consenter'
import { railDocuments } from '@nexus/governance/rail/documents'
import { railMovementsCsv, readMovements } from '@nexus/governance/rail/movements'
import { readRail } from '@nexus/governance/rail/read'
import { readRecovery, recoveryText } from '@nexus/governance/rail/recovery'
import { listTokens, readBalances } from '@nexus/governance/treasury/statement'
import { sha256Hex } from '@nexus/kit/canonical'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { getRailProposal } from '@nexus/lib/actions/get-rail-proposal'
import { getRailProposals } from '@nexus/lib/actions/get-rail-proposals'
import type { Command } from 'commander'
import type { Hex } from 'viem'
import { commandLines } from '../shared/command-lines.ts'
import { action, build, group } from '../shared/define.ts'
import { optional, orName, required } from '../shared/fields.ts'
import { look, lookOptions } from '../shared/look.ts'
import { withChainErrors } from '../shared/network.ts'
import { emit, rows } from '../shared/output.ts'
import { writeMovements } from '../shared/payees.ts'
import { withProjectNames } from '../shared/project-names.ts'
import { query } from '../shared/query.ts'
import { actions } from './actions.ts'
import { apply, plan } from './apply.ts'
import { attest } from './attest.ts'
import { charter } from './charter.ts'
import { consent } from './consent.ts'
import { memberCommands } from './members.ts'
import { objectCommand } from './object.ts'
import { open } from './open.ts'
import { RAIL, railIn, railOptions, readProposalReference } from './options.ts'
import { join, propose } from './propose.ts'
import { recover } from './recover.ts'
import { simulate } from './simulate.ts'
import { stepCommands } from './steps.ts'
import { describedDocument, proposalText, railText } from './text.ts'

const railArgument = { named: orName(optional('rail', RAIL), 'rail') }

const show = query({
  description: 'Show a rail: its members, settings and proposals, and what each proposal is waiting for',
  example: '1',
  args: railArgument,
  options: {
    ...railOptions,
    proposal: optional('id|file', 'Show only this proposal'),
    csv: {
      ...optional('file', 'Write the movements of the treasury into this file, for a bookkeeper'),
      conflicts: 'proposal',
    },
  },
  async read(input, network): Promise<{ document: object; text: string }> {
    const { client, manifest } = network
    if (input.proposal !== undefined) {
      const reference = await readProposalReference(network, input.rail ?? input.named, input.proposal)
      const proposal = await withChainErrors(() => getRailProposal(client, reference))
      return {
        document: describedDocument(proposal),
        text: await withProjectNames(network, proposal.calls, proposalText(proposal)),
      }
    }
    const rail = await railIn(network, input.named ?? input.rail)
    const view = await readRail(network, rail)
    const { proposals, unreadable } = await getRailProposals(client, { manifest, rail: rail.id })
    const warnings = unreadable.map(
      id => `Warning: cannot read proposal ${id}. For the cause: nexus rail show ${rail.id} --proposal ${id}`,
    )
    const recovery = await readRecovery(network, rail)
    if (recovery) warnings.push(`Recovery: ${recoveryText(rail, recovery, commandLines, nameConsenter(manifest))}`)
    const { terms, lines } = await (await import('./terms.ts')).showTerms(network, rail)
    const tokens = listTokens(network, view.budget ? [view.budget.asset.address] : [])
    const timelockBalances = await readBalances(network, rail.timelock, tokens)
    const written: string[] = []
    if (input.csv) {
      const { movements, fromBlock, toBlock } = await readMovements(network, rail, tokens, Number.POSITIVE_INFINITY)
      await writeMovements(input.csv, railMovementsCsv(movements))
      written.push(`${input.csv} has the transfers of ${tokens.join(', ')} in the blocks ${fromBlock} to ${toBlock}.`)
    }
    return {
      document: { ...view, timelockBalances, recovery, terms, proposals: proposals.map(describedDocument), unreadable },
      text: [
        ...warnings,
        railText(view, proposals, nameConsenter(manifest), timelockBalances),
        ...lines,
        ...written,
      ].join('\n'),
    }
  },
  json: ({ document }) => document,
  text: ({ text }) => text,
})

/** @returns the URL without a slash at its end */
function parseBaseUrl(text: string): string {
  const url = URL.parse(text)
  if (url && /^(https?|ipfs|ipns|ar):$/.test(url.protocol) && !url.search && !url.hash) return text.replace(/\/+$/, '')
  throw inputError(
    'bad-base',
    `invalid --base "${text}": expected an http, https, ipfs, ipns or ar URL without query or fragment`,
    { text },
  )
}

const documents = action({
  description: 'Write the ERC-4824 documents of a rail (dao.json and the files that it names), to publish on the web',
  example: '1 --base https://river.example.org/dao --out public/dao',
  args: railArgument,
  options: {
    ...railOptions,
    base: required(
      'url',
      "URL of the folder where you publish the files. Set the rail's daoURI to URL/dao.json",
      parseBaseUrl,
    ),
    out: required('folder', 'Folder to write the files to'),
    ...lookOptions,
  },
  async run(input) {
    const { base, out } = input
    const { rail, made } = await look(input, async network => {
      const found = await railIn(network, input.named ?? input.rail)
      return { rail: found.id, made: await railDocuments(network, found, base) }
    })
    const files: { file: string; sha256: Hex }[] = []
    for (const [file, { text }] of made) {
      const bytes = new TextEncoder().encode(text)
      await writeFileDurably(path.join(out, file), bytes)
      files.push({ file, sha256: sha256Hex(bytes) })
    }
    emit(input.json === true, { rail, daoURI: `${base}/dao.json`, files }, () =>
      rows(
        `Documents of rail ${rail}, written to ${out}`,
        files.map(({ file, sha256 }) => [file, sha256] as const),
      ),
    )
  },
})

export function command(): Command {
  return build(
    'rail',
    group('Govern a rail (a Nexus instance for one place or field, run by its members): propose, vote and execute', {
      plan,
      apply,
      show,
      propose,
      ...actions,
      join,
      ...memberCommands,
      ...stepCommands,
      object: objectCommand,
      simulate,
      documents,
      open,
      charter,
      consent,
      recover,
      attest,
    }),
  )
}
