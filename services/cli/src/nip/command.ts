import { commentOnNip, submitNip, withdrawNip } from '@nexus/governance/nips/actions'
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
import type { Refusal } from '@nexus/kit/refusal'
import { durationText, formatUtcSeconds } from '@nexus/kit/time'
import type { Command } from 'commander'
import { type Hex, sha256 } from 'viem'
import { declaredCommand } from '../shared/declared.ts'
import { build, group } from '../shared/define.ts'
import { optional, required, requiredList } from '../shared/fields.ts'
import { readBytes, readDocument } from '../shared/files.ts'
import type { NamedCall } from '../shared/named-calls.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import { listed, type Row, rows } from '../shared/output.ts'
import { type ReasonOptions, reasonHashOf, reasonOptions } from '../shared/reason.ts'
import { transaction } from '../shared/transaction.ts'
import type { Plan, PlannedCall } from '../shared/write.ts'
import { parseNipId } from './number.ts'
import { list, show, versions } from './show.ts'

const nipArgument = { nipId: required('nip', 'Number of the proposal', parseNipId) }

const publicReason = {
  reason: optional('text', 'Your reason. It is published as a comment'),
  reasonFile: optional('file', 'Read the reason from this file'),
}

async function readReason({ reason, reasonFile }: ReasonOptions) {
  if (reason !== undefined && reasonFile !== undefined)
    throw inputError('usage', 'give --reason or --reason-file, not both')
  return { reason: reasonFile === undefined ? reason : await readDocument(reasonFile) }
}

const SUBMITTED = 'Submitted already: see `nexus nip list`.'

/** A text that is public already is no failure of the command. The action's refusal then has its effects. */
const ifPublic =
  (text: string) =>
  async ({ details: { effects } }: Refusal): Promise<Plan | undefined> =>
    effects ? { calls: [], effects: { ...effects }, text } : undefined

/** The numbers are known only after sending: another proposal may come first. */
const readNumbers = (network: CommandNetwork, componentIds: readonly Hex[]) => async () => {
  const own = (await listSubmissions(network)).filter(({ componentId }) => componentIds.includes(componentId))
  return {
    json: { nipIds: own.map(({ nipId }) => nipId) },
    text: own.map(({ nipId, specName }) => `proposal ${nipId}: ${specName}`).join('\n'),
  }
}

const submit = declaredCommand(submitNip, {
  description: 'Propose a version of a specification, and start its public review. Anyone can do this.',
  example: '--spec standards/report --spec-version 1.1.0 --file report.md --reason "Adds a field for the sensor"',
  keys: { version: 'specVersion', text: null },
  inputs: {
    specVersion: required('version', 'A version above the last ratified one, or 1.0.0 for a new specification'),
    file: required('file', 'Full text of the specification'),
    ...publicReason,
  },
  async read(input) {
    // The hash is that of the file, so its byte order mark stays.
    const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(await readBytes(input.file, MAX_TEXT_BYTES))
    return { text, ...(await readReason(input)) }
  },
  onRefusal: ifPublic(SUBMITTED),
  show: ({ planned: { effects }, input, read }, { network }) => ({
    rows: [
      ['text', `${input.file}: ${Buffer.byteLength(read.text)} bytes go on chain`],
      ['text hash', effects.specHash],
      ['review', durationText(REVIEW_SECONDS)],
    ],
    execute: readNumbers(network, [effects.componentId]),
  }),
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
    if (calls.length === 0) return { calls, effects: { proposals }, text: SUBMITTED }
    const execute = readNumbers(
      network,
      proposals.map(one => one.componentId),
    )
    return { calls, effects: { proposals }, text, execute }
  },
})

const comment = declaredCommand(commentOnNip, {
  description: 'Publish a signed comment on a proposal. Anyone can do this.',
  example: '12 "The test vectors are missing"',
  args: ['nipId', 'text'],
  keys: { nip: 'nipId' },
  inputs: nipArgument,
  onRefusal: ifPublic('This comment is published already'),
  async show({ values: { nip, text } }, { network }) {
    const { specName, version } = await findNip(network, nip)
    return { title: `Comment on ${specName} ${version}`, rows: [['text', text]] }
  },
})

const withdraw = declaredCommand(withdrawNip, {
  description: 'Withdraw a proposal that is not ratified. Only its author can do this.',
  example: '12 --reason "Replaced by proposal 13"',
  args: ['nipId'],
  keys: { nip: 'nipId' },
  inputs: { ...nipArgument, ...publicReason },
  read: readReason,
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
