import { nipRegistryAbi } from '@nexus/chain/abi/NipRegistry'
import {
  listNips,
  type NipView,
  nextMover,
  nipStates,
  specIdOf,
  type VersionView,
  versionsOf,
  viewNip,
} from '@nexus/governance/legacy/nip/nip'
import { fileHash } from '@nexus/governance/registry/content'
import { registryAt } from '@nexus/governance/registry/contracts'
import { parseVersion } from '@nexus/governance/registry/version'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { Command } from 'commander'
import { type Hex, isHash } from 'viem'
import { withWrite } from '../../shared/act.ts'
import {
  act,
  type ReasonOptions,
  type RecordPlan,
  reasonHashOf,
  type WriteOptions,
  withReason,
  withRole,
} from '../../shared/act-by-role.ts'
import { withExample } from '../../shared/example.ts'
import { type LookOptions, look, withLook } from '../../shared/look.ts'
import type { Network } from '../../shared/network.ts'
import { emit, type Row, rows } from '../../shared/output.ts'
import { parseAddress } from '../../shared/suite.ts'

type Reasoned = WriteOptions & ReasonOptions

const DAY = 86_400

const SEND = '--rpc $RPC_URL --key-env PRIVATE_KEY'
const NIP = 'Number of the proposal'

/** Moves of a proposal: command, function of the contract, description, reason in the example. */
const moves = [
  [
    'advance',
    'advance',
    'Move a proposal to its next state. From draft, an editor does this; from review, a maintainer of the specification; from last call, anyone. After 60 days in draft or review, the author can do it too.',
    'Well-formed and complete',
  ],
  [
    'send-back',
    'sendBack',
    'Send a proposal back to its previous state, at most three times. From review, an editor does this; from last call, a maintainer of the specification.',
    'The test vectors are missing',
  ],
  [
    'withdraw',
    'withdraw',
    'Withdraw a proposal before its vote. Only its author can do this.',
    'Replaced by proposal 13',
  ],
  [
    'lapse',
    'lapse',
    'Reject a proposal that has been at the vote for 90 days without an outcome. Anyone can do this.',
    'No outcome after 90 days',
  ],
] as const

export function command(): Command {
  const nip = new Command('nip').description(
    'Propose new versions of specifications (NIPs, Nexus improvement proposals), and see which version is in force',
  )
  withExample(withLook(nip.command('list')), 'nip list --state review')
    .description('List the proposals, with the state and the specification of each')
    .option('--state <state>', `Only proposals in this state: ${nipStates.slice(1).join(', ')}`)
    .action(list)
  withExample(withLook(nip.command('show')), 'nip show 12')
    .description('Show a proposal and its history')
    .argument('<nip>', NIP)
    .action(show)
  withExample(withLook(nip.command('versions')), 'nip versions standards/report')
    .description(
      'List the accepted versions of a specification: since when each one is in force, and whether it is compatible with the one before',
    )
    .argument('<spec>', 'Name of the specification, such as standards/report')
    .action(versions)
  withExample(
    withReason(withWrite(nip.command('submit'))),
    `nip submit --spec standards/report --spec-version 1.1.0 --file report.md --uri https://example.org/report-1.1.0.md --reason "Adds a field for the sensor" ${SEND}`,
  )
    .description('Submit a draft of the next version of a specification. Anyone can do this.')
    .requiredOption('--spec <name>', 'Name of the specification, such as standards/report')
    .requiredOption(
      '--spec-version <version>',
      'Version that the draft becomes: the next one after the last accepted version, or 1.0.0 for a new specification',
    )
    .requiredOption('--file <file>', 'Full text of the specification; its SHA-256 hash goes on chain')
    .requiredOption('--uri <uri>', 'Where the text is published')
    .option(
      '--activation-days <n>',
      'Days from acceptance until the version is in force; at least 30 for a new major version',
      '0',
    )
    .action(submit)
  withExample(
    withReason(withWrite(nip.command('revise'))),
    `nip revise 12 --file report.md --uri https://example.org/report-1.1.0-b.md --reason "Adds the test vectors" ${SEND}`,
  )
    .description(
      'Replace the text of a proposal that is a draft or in review; the time in that state starts again. Only its author can do this.',
    )
    .argument('<nip>', NIP)
    .requiredOption('--file <file>', 'Full text of the specification; its SHA-256 hash goes on chain')
    .requiredOption('--uri <uri>', 'Where the text is published')
    .action(revise)
  for (const [name, functionName, what, reason] of moves)
    withExample(withReason(withWrite(nip.command(name))), `nip ${name} 12 --reason "${reason}" ${SEND}`)
      .description(what)
      .argument('<nip>', NIP)
      .action((text: string, options: Reasoned) => move(functionName, text, options))
  withExample(
    withReason(withRole(nip.command('record-outcome'))),
    `nip record-outcome 12 --accepted --reason "Accepted by 41 votes to 2" ${SEND}`,
  )
    .description(
      'Record whether the vote accepted or rejected a proposal. Needs the role NIP_OUTCOME, which records the results of votes.',
    )
    .argument('<nip>', NIP)
    .option('--accepted', 'The proposal becomes a version of its specification')
    .option('--rejected', 'The proposal is rejected')
    .option('--file <file>', 'Text that was voted on (default: the text on chain)')
    .option('--spec-hash <hash>', 'Instead of --file: SHA-256 hash of the text that was voted on')
    .action(recordOutcome)
  const OFFICES = 'Needs the role NIP_OFFICES, which appoints editors and maintainers.'
  for (const office of ['editor', 'maintainer'] as const) {
    const who = office === 'editor' ? 'an editor' : 'a maintainer of a specification'
    const spec = office === 'editor' ? '' : '--spec standards/report '
    const given = (name: string, what: string, example: string) => {
      const one = withExample(
        withReason(withRole(nip.command(name))),
        `nip ${name} 0x70997970C51812dc3A010C7d01b50e0d17dc79C8 ${spec}${example} ${SEND}`,
      )
        .description(`${what}. ${OFFICES}`)
        .argument('<address>', `Address of the ${office}`)
      return office === 'maintainer' ? one.requiredOption('--spec <name>', 'Name of the specification') : one
    }
    given(
      `grant-${office}`,
      `Appoint ${who} for a term of at most one year`,
      '--until 2027-06-30 --reason "Elected in May"',
    )
      .requiredOption('--until <time>', 'End of the term (UTC), such as 2027-06-30')
      .action((text: string, options: OfficeOptions) => setOffice(office, text, options))
    given(`end-${office}`, `End the term of ${who} now`, '--reason "Resigned"').action(
      (text: string, options: OfficeOptions) => setOffice(office, text, options),
    )
  }
  return nip
}

function parseNipId(text: string): bigint {
  if (/^[1-9]\d{0,17}$/.test(text)) return BigInt(text)
  throw inputError(
    'bad-nip',
    `invalid proposal number "${text}": expected a whole number from 1, as listed by \`nexus nip list\``,
    { text },
  )
}

async function list(options: LookOptions & { state?: string }): Promise<void> {
  const { state } = options
  if (state !== undefined && !nipStates.some(known => known === state))
    throw inputError('bad-state', `unknown state "${state}"; use one of: ${nipStates.slice(1).join(', ')}`, { state })
  const all = (await look(options, listNips)).filter(nip => state === undefined || nip.state === state)
  emit(options.json === true, all.map(documentOf), () =>
    all.length === 0
      ? 'No proposals found.'
      : all
          .map(
            nip => `${`${nip.nipId}`.padStart(4)}  ${nip.state.padEnd(10)}  ${printable(nip.specName)} ${nip.version}`,
          )
          .join('\n'),
  )
}

const timeOrNull = (seconds: number | null) => (seconds === null ? null : formatUtcSeconds(seconds))

const documentOf = <T extends Omit<NipView, 'moves'>>(nip: T) => ({
  ...nip,
  enteredAt: formatUtcSeconds(nip.enteredAt),
  earliestAt: timeOrNull(nip.earliestAt),
  nextBy: nextMover[nip.state] ?? null,
})

async function show(text: string, options: LookOptions): Promise<void> {
  const nipId = parseNipId(text)
  const nip = await look(options, network => viewNip(network, nipId))
  const document = {
    ...documentOf(nip),
    moves: nip.moves.map(one => ({ ...one, at: formatUtcSeconds(one.at) })),
  }
  emit(options.json === true, document, () => {
    const about: Row[] = [
      ['state', `${nip.state} since ${document.enteredAt}`],
      ['proposes', `${printable(nip.specName)} ${nip.version}`],
      ['text hash', nip.specHash],
      ['published at', printable(nip.uri)],
      ['author', nip.author],
      ['in force', `${nip.activationSeconds / DAY} days after acceptance`],
      ['times sent back', `${nip.sendBacks}`],
      ...(document.earliestAt ? [['next step', `by ${document.nextBy}, from ${document.earliestAt}`] as const] : []),
      ...document.moves.map(
        (one): Row => [
          one.at,
          one.to
            ? `${one.from === 'none' ? 'submitted' : `${one.from} → ${one.to}`} by ${one.by}, reason ${one.reasonHash}`
            : `text revised, reason ${one.reasonHash}`,
        ],
      ),
    ]
    return rows(`Proposal ${nip.nipId}`, about)
  })
}

async function versions(spec: string, options: LookOptions): Promise<void> {
  const found = await look(options, async network => {
    const { timestamp } = await network.client.getBlock()
    return versionsOf(network, spec, Number(timestamp))
  })
  const document = {
    spec,
    specId: specIdOf(spec),
    inForce: found.find(({ inForce }) => inForce)?.version ?? null,
    versions: found.map(one => ({
      ...one,
      inForceFrom: formatUtcSeconds(one.inForceFrom),
      inForceUntil: timeOrNull(one.inForceUntil),
    })),
  }
  const lineOf = (one: VersionView, first: boolean) => {
    const breaks = first ? 'first' : one.compatible ? 'compatible' : 'breaking'
    return `${one.inForce ? '*' : ' '} ${one.version.padEnd(12)} ${breaks.padEnd(11)} from ${formatUtcSeconds(one.inForceFrom)}  proposal ${one.nipId}  ${one.specHash}`
  }
  emit(options.json === true, document, () =>
    found.length === 0
      ? `No version of ${spec} has been accepted.`
      : found.map((one, n) => lineOf(one, n === 0)).join('\n'),
  )
}

function parseDays(text: string): number {
  if (/^(0|[1-9]\d{0,3})$/.test(text)) return Number(text)
  throw inputError('bad-days', `invalid --activation-days "${text}": expected a whole number of days`, { text })
}

interface SubmitOptions extends WriteOptions, ReasonOptions {
  spec: string
  specVersion: string
  file: string
  uri: string
  activationDays: string
}

async function submit(options: SubmitOptions): Promise<void> {
  const specHash = await fileHash(options.file)
  const draft = {
    ...{ specName: options.spec, version: parseVersion(options.specVersion), specHash },
    ...{ activationSeconds: parseDays(options.activationDays) * DAY, uri: options.uri },
  }
  const reasonHash = await reasonHashOf(options)
  await act(options, async () => ({
    title: 'Submit a proposal',
    calls: [{ contract: 'NipRegistry', function: 'submit', args: [draft, reasonHash] }],
    effects: { ...draft, version: options.specVersion, specId: specIdOf(options.spec), reasonHash },
    rows: [
      ['proposes', `${options.spec} ${options.specVersion}`],
      ['text hash', `${specHash} (SHA-256 of ${options.file})`],
      ['published at', options.uri],
      ['in force', `${options.activationDays} days after acceptance`],
      ['reason', reasonHash],
    ],
    // another draft may come first, and then it gets the next number
    result: nipId => ({
      effects: { nipId },
      rows: [['number', `${nipId}, unless another proposal is submitted first`]],
    }),
  }))
}

/** The state of a proposal on chain, for whoever is about to move it. */
async function proposalOf({ client, manifest }: Network, nipId: bigint) {
  const registry = { address: registryAt(manifest, 'nip'), abi: nipRegistryAbi } as const
  const [nip, state] = await Promise.all([
    client.readContract({ ...registry, functionName: 'nipOf', args: [nipId] }),
    client.readContract({ ...registry, functionName: 'stateOf', args: [nipId] }),
  ])
  return { ...nip, state: nipStates[state] ?? 'none' }
}

async function revise(text: string, options: Reasoned & { file: string; uri: string }): Promise<void> {
  const nipId = parseNipId(text)
  const specHash = await fileHash(options.file)
  const reasonHash = await reasonHashOf(options)
  await act(options, async network => {
    const before = await proposalOf(network, nipId)
    return {
      title: 'Revise a proposal',
      calls: [{ contract: 'NipRegistry', function: 'revise', args: [nipId, specHash, options.uri, reasonHash] }],
      effects: { nipId, state: before.state, specHash, specHashBefore: before.specHash, uri: options.uri, reasonHash },
      rows: [
        ['proposal', `${nipId}, in ${before.state}; its time in this state starts again`],
        ['text hash', `${before.specHash} → ${specHash}`],
        ['published at', options.uri],
        ['reason', reasonHash],
      ],
    }
  })
}

/** Where each move leads; withdrawing and lapsing end it. */
const leadsTo: Record<string, Partial<Record<string, string>> & { default?: string }> = {
  advance: { draft: 'review', review: 'last-call', 'last-call': 'vote' },
  sendBack: { review: 'draft', 'last-call': 'review' },
  withdraw: { default: 'withdrawn' },
  lapse: { default: 'rejected' },
}

const titles = { advance: 'Advance', sendBack: 'Send back', withdraw: 'Withdraw', lapse: 'Reject' } as const

async function move(functionName: keyof typeof titles, text: string, options: Reasoned): Promise<void> {
  const nipId = parseNipId(text)
  const reasonHash = await reasonHashOf(options)
  await act(options, async (network): Promise<RecordPlan> => {
    const { state: from } = await proposalOf(network, nipId)
    const ways = leadsTo[functionName]
    const to = ways?.[from] ?? ways?.default ?? null
    return {
      title: `${titles[functionName]} proposal ${nipId}`,
      calls: [{ contract: 'NipRegistry', function: functionName, args: [nipId, reasonHash] }],
      effects: { nipId, from, to, reasonHash },
      rows: [
        ['state', to ? `${from} → ${to}` : `${from}: this step is not possible from here`],
        ['reason', reasonHash],
      ],
    }
  })
}

interface OutcomeOptions extends WriteOptions, ReasonOptions {
  accepted?: true
  rejected?: true
  file?: string
  specHash?: string
}

async function votedText({ file, specHash }: OutcomeOptions): Promise<Hex | undefined> {
  if (file && specHash)
    throw inputError('usage', 'use either --file or --spec-hash to name the text that was voted on, not both')
  if (file) return fileHash(file)
  if (specHash === undefined || isHash(specHash)) return specHash?.toLowerCase() as Hex | undefined
  throw inputError('bad-hash', `invalid --spec-hash "${specHash}": expected 0x and 64 hex digits`, { text: specHash })
}

async function recordOutcome(text: string, options: OutcomeOptions): Promise<void> {
  const nipId = parseNipId(text)
  if (!options.accepted === !options.rejected)
    throw inputError('usage', 'the outcome is missing: give either --accepted or --rejected')
  const accepted = options.accepted === true
  const named = await votedText(options)
  const reasonHash = await reasonHashOf(options)
  await act(
    options,
    async network => {
      const specHash = named ?? (await proposalOf(network, nipId)).specHash
      const args = [nipId, specHash, accepted, reasonHash]
      return {
        title: `Record the outcome of proposal ${nipId}`,
        calls: [{ contract: 'NipRegistry', function: 'recordOutcome', args }],
        effects: { nipId, specHash, accepted, to: accepted ? 'final' : 'rejected', reasonHash },
        rows: [
          ['outcome', accepted ? 'accepted: becomes a version of its specification' : 'rejected'],
          ['text hash', specHash],
          ['reason', reasonHash],
        ],
      }
    },
    { restricted: true },
  )
}

interface OfficeOptions extends WriteOptions, ReasonOptions {
  spec?: string
  until?: string
}

async function setOffice(office: 'editor' | 'maintainer', text: string, options: OfficeOptions): Promise<void> {
  const holder = parseAddress(text)
  const until = options.until === undefined ? null : parseUtcSeconds(options.until)
  const reasonHash = await reasonHashOf(options)
  const functionName = `${until === null ? 'end' : 'grant'}${office === 'editor' ? 'Editor' : 'Maintainer'}`
  const of = options.spec === undefined ? [] : [specIdOf(options.spec)]
  const article = office === 'editor' ? 'an' : 'a'
  const args = [...of, holder, ...(until === null ? [] : [until]), reasonHash]
  await act(
    options,
    async () => ({
      title: until === null ? `End the term of ${article} ${office}` : `Appoint ${article} ${office}`,
      calls: [{ contract: 'NipRegistry', function: functionName, args }],
      effects: { office, holder, spec: options.spec ?? null, until: timeOrNull(until), reasonHash },
      rows: [
        [office, holder],
        ...(options.spec === undefined ? [] : [['specification', options.spec] as const]),
        ['term ends', until === null ? 'now' : formatUtcSeconds(until)],
        ['reason', reasonHash],
      ],
    }),
    { restricted: true },
  )
}
