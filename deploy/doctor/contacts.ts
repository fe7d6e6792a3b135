/** Whom nobody tells of their duties. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { listArbiters } from '@nexus/governance/grievance/case'
import { readSeats, type SeatView } from '@nexus/governance/seats'
import { type Contact, readContacts } from '@nexus/governance/watch/contacts'
import { type Finding, good, warning } from '@nexus/runtime/doctor/finding'
import { NODE_FILE } from '@nexus/runtime/service/config'
import { currentCommittees } from '@nexus/staking/committee/committees'
import { type Address, getAddress } from 'viem'
import { names } from '../apply/folder.ts'
import type { DeployedNetwork } from '../network/network.ts'

export interface Officials {
  seats: readonly { seatId: SeatView['seatId']; owner: Address | undefined }[]
  arbiters: readonly Address[]
  operators: readonly Address[]
}

/** The contacts that apply gave the node in this folder. Undefined if there is no node. */
export function findNodeContacts(folder: string): Contact[] | undefined {
  const file = path.join(folder, names.node, names.watcher, names.contacts)
  if (existsSync(file)) return readContacts(file)
  return existsSync(path.join(folder, names.node, NODE_FILE)) ? [] : undefined
}

export async function readOfficials(network: DeployedNetwork): Promise<Officials> {
  const { governance, grievance } = network.manifest
  const [seats, arbiters, committees] = await Promise.all([
    governance ? readSeats(network) : [],
    grievance ? listArbiters(network) : [],
    currentCommittees(network),
  ])
  return {
    seats,
    arbiters: arbiters.filter(({ listed }) => listed).map(({ arbiter }) => arbiter),
    operators: committees.flatMap(({ members }) => members.map(({ operator }) => operator)),
  }
}

/** @returns a sentence for each gap */
export function listGaps({ seats, arbiters, operators }: Officials, contacts: readonly Contact[]): string[] {
  const isTold = (account: Address | undefined) =>
    account !== undefined && contacts.some(one => one.account === getAddress(account))
  const untold = (role: string, all: readonly Address[]) =>
    all.filter(account => !isTold(account)).map(account => `${role} ${getAddress(account)}`)
  const missing = new Set([
    ...seats
      .filter(({ seatId, owner }) => !isTold(owner) && !contacts.some(({ seat }) => seat === seatId))
      .map(({ seatId }) => `seat ${seatId}`),
    ...untold('arbiter', arbiters),
    ...untold('operator', operators),
  ])
  const vacant = new Set(
    contacts.flatMap(({ seat }) => (seat === undefined || seats.some(({ seatId }) => seatId === seat) ? [] : seat)),
  )
  return [
    ...(missing.size > 0 ? [`nobody tells these of their duties: ${[...missing].join(', ')}`] : []),
    ...[...vacant].map(seat => `the contacts name seat ${seat}, which nobody holds (seats count from 0)`),
  ]
}

export async function checkContacts(network: DeployedNetwork, contacts: readonly Contact[]): Promise<Finding> {
  const gaps = listGaps(await readOfficials(network), contacts)
  if (gaps.length === 0) return good('contacts', 'each seat, arbiter and operator is told of its duties')
  const remedy = 'unless they run their own watchers, add them to the contacts file (docs/how-to/duties.md)'
  return warning('contacts', gaps.join('; '), remedy)
}
