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
import type { Network } from '../../shared/network.ts'
import { type Row, rows } from '../../shared/output.ts'
import { type Shown, timeOrNull } from './options.ts'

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

export async function list(network: Network, state: string | undefined): Promise<Shown> {
  const wanted = state && parseState(state)
  const all = (await listNips(network)).filter(nip => !wanted || nip.state === wanted)
  const lines = all.map(
    nip => `${`${nip.nipId}`.padStart(4)}  ${nip.state.padEnd(10)}  ${printable(nip.specName)} ${nip.version}`,
  )
  return { document: all.map(nipDocument), text: lines.join('\n') || 'No proposals found.' }
}

export async function show(network: Network, nipId: bigint): Promise<Shown> {
  const view = await viewNip(network, nipId)
  const nip = { ...nipDocument(view), moves: view.moves.map(one => ({ ...one, at: formatUtcSeconds(one.at) })) }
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
  return { document: nip, text: rows(`Proposal ${nip.nipId}`, about) }
}

const versionLine = (one: VersionView, first: boolean) => {
  const breaks = first ? 'first' : one.compatible ? 'compatible' : 'breaking'
  return `${one.inForce ? '*' : ' '} ${one.version.padEnd(12)} ${breaks.padEnd(11)} from ${formatUtcSeconds(one.inForceFrom)}  proposal ${one.nipId}  ${one.specHash}`
}

export async function versions(network: Network, spec: string): Promise<Shown> {
  const { timestamp } = await network.client.getBlock()
  const found = await versionsOf(network, spec, Number(timestamp))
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
  const lines = found.map((one, n) => versionLine(one, n === 0))
  return { document, text: lines.join('\n') || `No version of ${spec} has been accepted.` }
}
