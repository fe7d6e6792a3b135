import { withdrawalCall } from '@nexus/governance/nips/actions'
import { planComment } from '@nexus/governance/nips/comments'
import { readInstalledStandards } from '@nexus/governance/nips/installed'
import {
  listRatified,
  MAX_RATIFIED,
  MAX_TEXT_BYTES,
  planRatification,
  planSubmission,
} from '@nexus/governance/nips/plan'
import { findNip, listSubmissions, REVIEW_SECONDS } from '@nexus/governance/nips/read'
import { inputError } from '@nexus/kit/errors'
import { durationText, formatUtcSeconds } from '@nexus/kit/time'
import type { Command } from 'commander'
import { type Hex, sha256 } from 'viem'
import { build, group } from '../shared/define.ts'
import { optional, required, requiredList } from '../shared/fields.ts'
import { readBytes, readDocument } from '../shared/files.ts'
import type { NamedCall } from '../shared/named-calls.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import { listed, type Row, rows } from '../shared/output.ts'
import { type ReasonOptions, reasonHashOf, reasonOptions } from '../shared/reason.ts'
import { transaction } from '../shared/transaction.ts'
import { type Deps, type Plan, type PlannedCall, simulate } from '../shared/write.ts'
import { parseNipId } from './number.ts'
import { list, show, versions } from './show.ts'

const nipArgument = { nipId: required('nip', 'Number of the proposal', parseNipId) }

const publicReason = {
  reason: optional('text', 'Your reason. It is published as a comment'),
  reasonFile: optional('file', 'Read the reason from this file'),
}

async function planReason({ network, account }: Deps, componentId: Hex, { reason, reasonFile }: ReasonOptions) {
  if (reason !== undefined && reasonFile !== undefined)
    throw inputError('usage', 'give --reason or --reason-file, not both')
  const text = reasonFile === undefined ? reason : await readDocument(reasonFile)
  return text === undefined ? [] : withChainErrors(() => planComment(network, account, componentId, text))
}

/** The numbers are known only after sending: another proposal may come first. */
function toSubmissionPlan(network: CommandNetwork, componentIds: readonly Hex[], plan: Plan): Plan {
  if (plan.calls.length === 0) return { ...plan, text: 'Submitted already: see `nexus nip list`.' }
  async function execute() {
    const own = (await listSubmissions(network)).filter(({ componentId }) => componentIds.includes(componentId))
    return {
      json: { nipIds: own.map(({ nipId }) => nipId) },
      text: own.map(({ nipId, specName }) => `proposal ${nipId}: ${specName}`).join('\n'),
    }
  }
  return { ...plan, execute }
}

const submit = transaction({
  description: 'Propose a version of a specification, and start its public review. Anyone can do this.',
  example: '--spec standards/report --spec-version 1.1.0 --file report.md --reason "Adds a field for the sensor"',
  options: {
    spec: required('name', 'Name of the specification, such as standards/report'),
    specVersion: required('version', 'A version above the last ratified one, or 1.0.0 for a new specification'),
    file: required('file', 'Full text of the specification'),
    uri: optional('uri', 'Where else the text is published'),
    ...publicReason,
  },
  async plan(input, deps) {
    const { network } = deps
    const { spec: specName, specVersion: version, uri = '' } = input
    const text = await readBytes(input.file, MAX_TEXT_BYTES)
    const author = deps.account.address
    const { componentId, specHash, calls } = await withChainErrors(() =>
      planSubmission(network, author, { specName, version, text, uri }),
    )
    return toSubmissionPlan(network, [componentId], {
      calls: [...calls, ...(await planReason(deps, componentId, input))],
      effects: { componentId, specName, version, specHash, uri },
      text: rows('Submit a proposal', [
        ['proposes', `${specName} ${version}`],
        ['text', `${input.file}: ${text.length} bytes go on chain`],
        ['text hash', specHash],
        ['review', durationText(REVIEW_SECONDS)],
      ]),
    })
  },
})

const submitStandards = transaction({
  description:
    'Propose each standard of this release as version 1.0.0, unless it has a ratified version. Anyone can do this.',
  example: '',
  needsKey: true,
  async plan(_, { network, account }) {
    const calls: PlannedCall[] = []
    const proposals: { specName: string; componentId: Hex; specHash: Hex }[] = []
    const submitted = (await withChainErrors(() => listSubmissions(network))).filter(
      one => one.publisher === account.address,
    )
    for (const draft of readInstalledStandards()) {
      // The text of an earlier release has this version already.
      const earlier = submitted.find(one => one.specName === draft.specName)
      if (earlier && earlier.release.contentHash !== sha256(draft.text)) continue
      if ((await withChainErrors(() => listRatified(network, draft.specName))).length > 0) continue
      const { calls: own, ...planned } = await withChainErrors(() => planSubmission(network, account.address, draft))
      calls.push(...own)
      proposals.push({ specName: draft.specName, ...planned })
    }
    const text = rows(
      `Submit ${proposals.length} standards, in ${calls.length} transactions`,
      listed(
        'proposes',
        proposals.map(one => one.specName),
      ),
    )
    return toSubmissionPlan(
      network,
      proposals.map(one => one.componentId),
      { calls, effects: { proposals }, text },
    )
  },
})

const comment = transaction({
  description: 'Publish a signed comment on a proposal. Anyone can do this.',
  example: '12 "The test vectors are missing"',
  args: { ...nipArgument, text: required('text', 'Your comment. It stays public permanently') },
  async plan({ nipId, text }, deps) {
    const { componentId, specName, version } = await withChainErrors(() => findNip(deps.network, nipId))
    const calls = await planReason(deps, componentId, { reason: text })
    const title = calls.length > 0 ? `Comment on ${specName} ${version}` : 'This comment is published already'
    return { calls, effects: { nipId, text }, text: rows(title, [['text', text]]) }
  },
})

const withdraw = transaction({
  description: 'Withdraw a proposal that is not ratified. Only its author can do this.',
  example: '12 --reason "Replaced by proposal 13"',
  args: nipArgument,
  options: publicReason,
  async plan(input, deps) {
    const { network } = deps
    const nip = await withChainErrors(() => findNip(network, input.nipId))
    const { nipId, componentId, specName, version, state } = nip
    const call = withdrawalCall(network, nip)
    await simulate(deps, call)
    return {
      calls: [call, ...(await planReason(deps, componentId, input))],
      effects: { nipId, from: state, to: 'withdrawn' },
      text: `Withdraw proposal ${nipId}: ${specName} ${version}`,
    }
  },
})

function parseRange(text: string): bigint[] {
  const [, first, last = first] = /^([1-9]\d{0,8})(?:-([1-9]\d{0,8}))?$/.exec(text) ?? []
  const length = Number(last) - Number(first) + 1
  if (length >= 1 && length <= MAX_RATIFIED) return Array.from({ length }, (_, n) => BigInt(Number(first) + n))
  throw inputError(
    'bad-nip',
    `invalid proposal "${text}": expected a number, or a range of up to ${MAX_RATIFIED} such as 1-40`,
  )
}

const ratify = transaction({
  description: 'Ratify proposals after their review, or renew them. With --as-calls, the seats decide it.',
  example: '12 --reason "No objection is left"',
  args: { ranges: requiredList('nip', 'Numbers of proposals, or ranges such as 1-40', parseRange) },
  options: reasonOptions,
  sender: 'role',
  async plan(input, { network }) {
    const reasonHash = await reasonHashOf(input)
    const { nips, expiresAt, args } = await withChainErrors(() =>
      planRatification(network, input.ranges.flat(), reasonHash),
    )
    return {
      title: 'Ratify proposals',
      calls: args.map((one): NamedCall => ({ contract: 'ComponentRegistry', function: 'certify', args: one })),
      effects: { nipIds: nips.map(({ nipId }) => nipId), expiresAt, reasonHash },
      rows: [
        ...nips.map(
          (nip): Row => [
            `proposal ${nip.nipId}`,
            `${nip.specName} ${nip.version} by ${nip.author}, text ${nip.specHash}`,
          ],
        ),
        ['until', formatUtcSeconds(expiresAt)],
      ],
    }
  },
})

export function command(): Command {
  return build(
    'nip',
    group(
      'Propose new versions of specifications (NIPs, Nexus improvement proposals), and see which version is in force',
      {
        list,
        show,
        versions,
        submit,
        'submit-standards': submitStandards,
        comment,
        withdraw,
        ratify,
      },
    ),
  )
}
