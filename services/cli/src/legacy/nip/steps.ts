import { type NipMove, readNipState, specIdOf, stateAfter } from '@nexus/governance/legacy/nip/nip'
import { fileHash } from '@nexus/governance/registry/content'
import { parseVersion } from '@nexus/governance/registry/version'
import { inputError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { type Hex, isHash } from 'viem'
import { flag, optional, required, withDefault } from '../../shared/fields.ts'
import type { NamedPlan } from '../../shared/named-calls.ts'
import { type Network, reading } from '../../shared/network.ts'
import { type ReasonOptions, reasonHashOf, reasonOptions } from '../../shared/reason.ts'
import { transaction } from '../../shared/transaction.ts'
import { offices } from './offices.ts'
import { nipArgument, nipCall } from './options.ts'

const textOptions = {
  file: required('file', 'Full text of the specification; its SHA-256 hash goes on chain'),
  uri: required('uri', 'Where the text is published'),
}

function parseDays(text: string): number {
  if (/^(0|[1-9]\d{0,3})$/.test(text)) return Number(text)
  throw inputError('bad-days', `invalid --activation-days "${text}": expected a whole number of days`, { text })
}

export const activationDays = withDefault(
  optional(
    'n',
    'On earlier networks: days from acceptance until the version is in force; at least 30 for a new major version',
    parseDays,
  ),
  '0',
)

interface SubmitInput extends ReasonOptions {
  spec: string
  specVersion: string
  file: string
  uri?: string
  activationDays: number
}

export async function planSubmit(input: SubmitInput): Promise<NamedPlan> {
  if (input.uri === undefined) throw inputError('usage', "required option '--uri <uri>' not specified")
  const specHash = await fileHash(input.file)
  const draft = {
    specName: input.spec,
    version: parseVersion(input.specVersion),
    specHash,
    activationSeconds: input.activationDays * DAY,
    uri: input.uri,
  }
  const reasonHash = await reasonHashOf(input)
  return {
    title: 'Submit a proposal',
    calls: [nipCall('submit', draft, reasonHash)],
    effects: { ...draft, version: input.specVersion, specId: specIdOf(input.spec), reasonHash },
    rows: [
      ['proposes', `${input.spec} ${input.specVersion}`],
      ['text hash', `${specHash} (SHA-256 of ${input.file})`],
      ['published at', input.uri],
      ['in force', `${input.activationDays} days after acceptance`],
      ['reason', reasonHash],
    ],
    // another draft may come first, and then it gets the next number
    result: nipId => ({
      effects: { nipId },
      rows: [['number', `${nipId}, unless another proposal is submitted first`]],
    }),
  }
}

const revise = transaction({
  description:
    'Replace the text of a proposal that is a draft or in review; the time in that state starts again. Only its author can do this.',
  example: '12 --file report.md --uri https://example.org/report-1.1.0-b.md --reason "Adds the test vectors"',
  legacy: true,
  args: nipArgument,
  options: { ...textOptions, ...reasonOptions },
  async plan(input, { network }) {
    const { nipId, uri } = input
    const specHash = await fileHash(input.file)
    const reasonHash = await reasonHashOf(input)
    const before = await reading(() => readNipState(network, nipId))
    return {
      title: 'Revise a proposal',
      calls: [nipCall('revise', nipId, specHash, uri, reasonHash)],
      effects: { nipId, state: before.state, specHash, specHashBefore: before.specHash, uri, reasonHash },
      rows: [
        ['proposal', `${nipId}, in ${before.state}; its time in this state starts again`],
        ['text hash', `${before.specHash} → ${specHash}`],
        ['published at', uri],
        ['reason', reasonHash],
      ],
    }
  },
})

const move = (name: NipMove, about: { verb: string; description: string; exampleReason: string }) =>
  transaction({
    description: about.description,
    example: `12 --reason "${about.exampleReason}"`,
    legacy: true,
    args: nipArgument,
    options: reasonOptions,
    plan: (input, { network }) => planMove(name, about.verb, input, network),
  })

export async function planMove(
  name: NipMove,
  verb: string,
  input: ReasonOptions & { nipId: bigint },
  network: Network,
): Promise<NamedPlan> {
  const { nipId } = input
  const reasonHash = await reasonHashOf(input)
  const { state: from } = await reading(() => readNipState(network, nipId))
  const to = stateAfter(name, from)
  return {
    title: `${verb} proposal ${nipId}`,
    calls: [nipCall(name, nipId, reasonHash)],
    effects: { nipId, from, to, reasonHash },
    rows: [
      ['state', to ? `${from} → ${to}` : `${from}: this step is not possible from here`],
      ['reason', reasonHash],
    ],
  }
}

const moves = {
  advance: move('advance', {
    verb: 'Advance',
    description:
      'Move a proposal to its next state. From draft, an editor does this; from review, a maintainer of the specification; from last call, anyone. After 60 days in draft or review, the author can do it too.',
    exampleReason: 'Well-formed and complete',
  }),
  'send-back': move('sendBack', {
    verb: 'Send back',
    description:
      'Send a proposal back to its previous state, at most three times. From review, an editor does this; from last call, a maintainer of the specification.',
    exampleReason: 'The test vectors are missing',
  }),
  lapse: move('lapse', {
    verb: 'Reject',
    description: 'Reject a proposal that has been at the vote for 90 days without an outcome. Anyone can do this.',
    exampleReason: 'No outcome after 90 days',
  }),
}

async function readVotedHash(file: string | undefined, specHash: string | undefined): Promise<Hex | undefined> {
  if (file && specHash)
    throw inputError('usage', 'use either --file or --spec-hash to name the text that was voted on, not both')
  if (file) return fileHash(file)
  if (specHash === undefined || isHash(specHash)) return specHash?.toLowerCase() as Hex | undefined
  throw inputError('bad-hash', `invalid --spec-hash "${specHash}": expected 0x and 64 hex digits`, { text: specHash })
}

const recordOutcome = transaction({
  description:
    'Record whether the vote accepted or rejected a proposal. Needs the role NIP_OUTCOME, which records the results of votes.',
  example: '12 --accepted --reason "Accepted by 41 votes to 2"',
  legacy: true,
  args: nipArgument,
  options: {
    accepted: flag('The proposal becomes a version of its specification'),
    rejected: flag('The proposal is rejected'),
    file: optional('file', 'Text that was voted on (default: the text on chain)'),
    specHash: optional('hash', 'Instead of --file: SHA-256 hash of the text that was voted on'),
    ...reasonOptions,
  },
  sender: 'role',
  async plan(input, { network }) {
    const { nipId } = input
    if (!input.accepted === !input.rejected)
      throw inputError('usage', 'the outcome is missing: give either --accepted or --rejected')
    const accepted = input.accepted === true
    const named = await readVotedHash(input.file, input.specHash)
    const reasonHash = await reasonHashOf(input)
    const specHash = named ?? (await reading(() => readNipState(network, nipId))).specHash
    return {
      title: `Record the outcome of proposal ${nipId}`,
      calls: [nipCall('recordOutcome', nipId, specHash, accepted, reasonHash)],
      effects: { nipId, specHash, accepted, to: accepted ? 'final' : 'rejected', reasonHash },
      rows: [
        ['outcome', accepted ? 'accepted: becomes a version of its specification' : 'rejected'],
        ['text hash', specHash],
        ['reason', reasonHash],
      ],
    }
  },
})

export const commands = { revise, ...moves, 'record-outcome': recordOutcome, ...offices }
