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
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { optional, required } from '../../shared/fields.ts'
import { type Row, rows } from '../../shared/output.ts'
import { query } from '../../shared/query.ts'
import { nipArgument, timeOrNull } from './options.ts'

const STATES = nipStates.slice(1).join(', ')

function parseState(state: string): string {
  if (nipStates.some(known => known === state)) return state
  throw inputError('bad-state', `unknown state "${state}"; use one of: ${STATES}`, { state })
}

const nipDocument = <T extends Omit<NipView, 'moves'>>(nip: T) => ({
  ...nip,
  enteredAt: formatUtcSeconds(nip.enteredAt),
  earliestAt: timeOrNull(nip.earliestAt),
  nextBy: nextMover[nip.state] ?? null,
})

export const list = query({
  description: 'List the proposals, with the state and the specification of each',
  example: '--state review',
  legacy: true,
  options: { state: optional('state', `Only proposals in this state: ${STATES}`, parseState) },
  read: async ({ state }, network) => (await listNips(network)).filter(nip => !state || nip.state === state),
  json: all => all.map(nipDocument),
  text: all =>
    all.length === 0
      ? 'No proposals found.'
      : all
          .map(
            nip => `${`${nip.nipId}`.padStart(4)}  ${nip.state.padEnd(10)}  ${printable(nip.specName)} ${nip.version}`,
          )
          .join('\n'),
})

export const show = query({
  description: 'Show a proposal and its history',
  example: '12',
  legacy: true,
  args: nipArgument,
  async read({ nipId }, network) {
    const nip = await viewNip(network, nipId)
    return { ...nipDocument(nip), moves: nip.moves.map(one => ({ ...one, at: formatUtcSeconds(one.at) })) }
  },
  text(nip) {
    const about: Row[] = [
      ['state', `${nip.state} since ${nip.enteredAt}`],
      ['proposes', `${printable(nip.specName)} ${nip.version}`],
      ['text hash', nip.specHash],
      ['published at', printable(nip.uri)],
      ['author', nip.author],
      ['in force', `${nip.activationSeconds / DAY} days after acceptance`],
      ['times sent back', `${nip.sendBacks}`],
      ...(nip.earliestAt ? [['next step', `by ${nip.nextBy}, from ${nip.earliestAt}`] as const] : []),
      ...nip.moves.map(
        (one): Row => [
          one.at,
          one.to
            ? `${one.from === 'none' ? 'submitted' : `${one.from} → ${one.to}`} by ${one.by}, reason ${one.reasonHash}`
            : `text revised, reason ${one.reasonHash}`,
        ],
      ),
    ]
    return rows(`Proposal ${nip.nipId}`, about)
  },
})

const versionLine = (one: VersionView, first: boolean) => {
  const breaks = first ? 'first' : one.compatible ? 'compatible' : 'breaking'
  return `${one.inForce ? '*' : ' '} ${one.version.padEnd(12)} ${breaks.padEnd(11)} from ${formatUtcSeconds(one.inForceFrom)}  proposal ${one.nipId}  ${one.specHash}`
}

export const versions = query({
  description:
    'List the accepted versions of a specification: since when each one is in force, and whether it is compatible with the one before',
  example: 'standards/report',
  legacy: true,
  args: { spec: required('spec', 'Name of the specification, such as standards/report') },
  async read({ spec }, network) {
    const { timestamp } = await network.client.getBlock()
    return { spec, found: await versionsOf(network, spec, Number(timestamp)) }
  },
  json: ({ spec, found }) => ({
    spec,
    specId: specIdOf(spec),
    inForce: found.find(({ inForce }) => inForce)?.version ?? null,
    versions: found.map(one => ({
      ...one,
      inForceFrom: formatUtcSeconds(one.inForceFrom),
      inForceUntil: timeOrNull(one.inForceUntil),
    })),
  }),
  text: ({ spec, found }) =>
    found.length === 0
      ? `No version of ${spec} has been accepted.`
      : found.map((one, n) => versionLine(one, n === 0)).join('\n'),
})
