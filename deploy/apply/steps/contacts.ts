/** The watcher's contacts. They are personal data, so they stay out of the plan, the lock file and version control. */

import { mkdir, rm } from 'node:fs/promises'
import { type Contact, type ContactNames, readContacts } from '@nexus/governance/watch/contacts'
import { requirePrivate } from '@nexus/runtime/files/private-file'
import { getAddress } from 'viem'
import { listGaps, type Officials, readOfficials } from '../../doctor/contacts.ts'
import { planIgnoring } from '../../engine/files.ts'
import { isPractice } from '../addresses.ts'
import { names, toJson } from '../folder.ts'
import { badNetwork } from '../network-file.ts'
import { listOwnOperators } from '../schema.ts'
import { type Change, type Step, warning } from '../step.ts'
import type { World } from '../world.ts'

const HOME = `${names.node}/${names.watcher}`
const COPY = `${HOME}/${names.contacts}`

function readNamed({ file, fileName, folder, own, former, growth }: World, name: string): Contact[] {
  if (!folder.has(name))
    throw badNetwork(
      fileName,
      `it names the file ${name}, which does not exist. It is not in version control: restore it from ${COPY}, or write it (docs/how-to/duties.md)`,
    )
  const coming = (growth ? listOwnOperators(growth.file) : []).map(one => ({ ...one, registration: undefined }))
  const known: ContactNames = {
    seats: (file.seats ?? []).map(seat => seat.name),
    accounts: new Map(
      [...coming, ...own, ...former].map(one => [one.name, one.registration && getAddress(one.registration.operator)]),
    ),
  }
  const contacts = readContacts(folder.at(name), known)
  if (contacts.some(({ secret }) => secret)) requirePrivate(folder.at(name))
  if (contacts.some(({ email }) => email) && !file.alerts?.mail)
    throw badNetwork(fileName, `${name} has e-mail addresses, but there is no mail server: add "alerts.mail"`)
  return contacts
}

/** Those on chain, and those that the file is about to appoint. */
async function listOfficials(world: World): Promise<Officials> {
  const { file, own, partners, contracts } = world
  const present = contracts ? undefined : await readOfficials(world)
  const planned = [...own.flatMap(({ registration }) => registration ?? []), ...partners.map(({ card }) => card)]
  return {
    seats: present?.seats.length ? present.seats : (file.seats ?? []).map(({ owner }, seatId) => ({ seatId, owner })),
    arbiters: [...(present?.arbiters ?? []), ...(file.arbiters?.accounts ?? [])],
    operators: [...(present?.operators ?? []), ...planned.map(({ operator }) => operator)],
  }
}

/** Silence gives a recoverable Safe away. */
const warnOfUntoldSafes = ({ file }: World, contacts: readonly Contact[]) =>
  Object.entries(file.safes ?? {})
    .filter(([, { address, recoverable }]) => recoverable && !contacts.some(({ account }) => account === address))
    .map(([name, { address }]) =>
      warning(`nobody tells ${name} of a recovery of its Safe: add ${address} to "contacts" (docs/how-to/duties.md)`),
    )

export const planContacts: Step = async world => {
  if (!world.hasNode) return []
  const { file, folder, manifest } = world
  if (!file.contacts) {
    const remove: Change = { kind: 'change', text: `remove ${COPY}`, run: () => rm(folder.at(COPY)) }
    const advice = 'nobody tells seats and arbiters of their duties: add "contacts" (docs/how-to/duties.md)'
    return [
      ...(folder.has(COPY) ? [remove] : []),
      ...((file.seats || file.arbiters) && !isPractice(file) ? [warning(advice)] : []),
      ...warnOfUntoldSafes(world, []),
    ]
  }
  const contacts = readNamed(world, file.contacts)
  function planCopy(name: string, content: string, text: string): Change[] {
    async function run() {
      await mkdir(folder.at(HOME), { recursive: true, mode: 0o750 })
      await folder.write(name, content, 0o640)
    }
    return folder.read(name) === content ? [] : [{ kind: 'change', text, run }]
  }
  const count = new Set(contacts.map(({ seat, account }) => seat ?? account)).size
  return [
    ...planIgnoring(folder, file.contacts),
    ...planCopy(COPY, toJson(contacts), `tell ${count} seats and accounts of their duties, as ${file.contacts} says`),
    ...planCopy(`${HOME}/${names.manifest}`, toJson(manifest), `write ${HOME}/${names.manifest}`),
    ...listGaps(await listOfficials(world), contacts).map(gap => warning(`${file.contacts}: ${gap}`)),
    ...warnOfUntoldSafes(world, contacts),
  ]
}
