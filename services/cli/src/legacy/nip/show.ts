/** The proposals and versions of the frozen `NipRegistry`, for `--json` and for people. */
import { listNips, type NipView, nextMover, OLD_PREFIX, versionsOf, viewNip } from '@nexus/governance/legacy/nip/nip'
import { printable } from '@nexus/kit/printable'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { timeOrNull } from '../../nip/shown.ts'
import type { CommandNetwork } from '../../shared/network.ts'
import { type Row, rows } from '../../shared/output.ts'

const nipDocument = <T extends Omit<NipView, 'moves'>>(nip: T) => ({
  ...nip,
  nipId: `${OLD_PREFIX}${nip.nipId}`,
  enteredAt: formatUtcSeconds(nip.enteredAt),
  earliestAt: timeOrNull(nip.earliestAt),
  nextBy: nextMover[nip.state] ?? null,
})

export const list = async (network: CommandNetwork) => (await listNips(network)).map(nipDocument)

export async function show(network: CommandNetwork, nipId: bigint) {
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

/** @param isSuperseded today's registry has ratified a version, so none of these is in force */
export async function versions(network: CommandNetwork, spec: string, isSuperseded: boolean) {
  return (await versionsOf(network, spec)).map((one, n) => {
    const document = {
      ...one,
      nipId: `${OLD_PREFIX}${one.nipId}`,
      inForce: one.inForce && !isSuperseded,
      inForceFrom: formatUtcSeconds(one.inForceFrom),
      inForceUntil: timeOrNull(one.inForceUntil),
    }
    const { inForce, version, inForceFrom, nipId, specHash } = document
    const breaks = n === 0 ? 'first' : one.compatible ? 'compatible' : 'breaking'
    const line = `${inForce ? '*' : ' '} ${version.padEnd(12)} ${breaks.padEnd(11)} from ${inForceFrom}  proposal ${nipId}  ${specHash}`
    return { document, line }
  })
}
