import { HOW_TO_CONFIRM, HOW_TO_REVOKE } from '@nexus/deploy/doctor/remedy'
import { accreditedText, listAccredited, toAccreditedJson } from '@nexus/governance/grievance/accredited'
import { readSeatsWithStandIns, type SeatWithStandIn } from '@nexus/governance/lost-seats'
import { endTogether, type SeatView, seatsMatchOwners } from '@nexus/governance/seats'
import { formatUtcSeconds } from '@nexus/kit/time'
import { keccak256, size } from 'viem'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import { type Row, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'

export const seatsCommand = query({
  description:
    'List the seats: who holds each one, with which key, until when, and who is the stand-in. It also lists the arbiters',
  example: '',
  read: (_, network) => seatsOf(network),
  json: ({ document }) => document,
  text: ({ text }) => text,
})

function keyText(key: SeatView['key']): string {
  if (key.kind === 'account') return key.address
  if (key.kind === 'contract') return `${key.address}, a contract that signs by ERC-1271`
  // an RSA key is four lines long: its hash tells it from another as well
  const name = size(key.key) <= 64 ? key.key : `with the hash ${keccak256(key.key)}`
  return `${key.algorithm ?? 'a key'} ${name} by verifier ${key.verifier}`
}

const seatText = ({ seatId, owner, key, termEndsAt, epoch, lapsed, standIn }: SeatWithStandIn): string =>
  rows(`Seat ${seatId}${lapsed ? ': term ended, cannot vote' : ''}`, [
    ['owner', owner],
    ['key', keyText(key)],
    ['term', `until ${formatUtcSeconds(termEndsAt)}`],
    ['epoch', `${epoch}`],
    ...(standIn ? [['stand-in', standIn] as const] : []),
  ])

export async function seatsOf(network: CommandNetwork) {
  const seats = await withChainErrors(() => readSeatsWithStandIns(network))
  const matches = await withChainErrors(() => seatsMatchOwners(network))
  const arbiters = await withChainErrors(() => listAccredited(network))
  const safe = network.manifest.governance?.safe
  const arbiterRows = arbiters.map((one): Row => ['', accreditedText(one, safe)])
  return {
    document: {
      seats: seats.map(seat => ({ ...seat, termEndsAt: formatUtcSeconds(seat.termEndsAt) })),
      ownersMatch: matches,
      termsEndTogether: endTogether(seats),
      arbiters: arbiters.map(toAccreditedJson),
    },
    text: [
      ...(safe ? [`The seats' Safe is ${safe}`] : []),
      ...seats.map(seatText),
      ...(arbiters.length > 0 ? [rows('Arbiters', arbiterRows), `${HOW_TO_REVOKE}.`] : []),
      ...(arbiters.some(({ issuer }) => issuer !== safe) ? [`${HOW_TO_CONFIRM}.`] : []),
      matches
        ? 'The owners of the Safe match the owners of the seats.'
        : 'WARNING: the owners of the Safe do not match the owners of the seats.',
      ...(safe ? ['`nexus nvm treasury` shows what the Safe holds.'] : []),
      ...(endTogether(seats)
        ? [
            'WARNING: all terms end within 60 days of each other. Renew some of them for longer, so that enough seats can always vote.',
          ]
        : []),
    ].join('\n'),
  }
}
