/** Who can sign for the two officers, and what becomes of their buyers' money if one falls silent. */

import { findTimelock } from '@nexus/governance/officers/recovery'
import { isDevelopmentChain } from '@nexus/runtime/chain/chain'
import { type Address, getAddress } from 'viem'
import { describeOfficerConflict, describeOfficerRemedy } from '../../network/officer-safe.ts'
import { badNetwork } from '../network-file.ts'
import { listControlled, type Owners, readSafe } from '../safes/safe.ts'
import type { SafeEntry } from '../schema.ts'
import { type Note, type Step, wait, warning } from '../step.ts'
import type { World } from '../world.ts'

type Safes = ReadonlyMap<Address, Owners | undefined>

const toPair = (officers: { initiator: string; approver: string } | undefined): Address[] =>
  officers ? [getAddress(officers.initiator), getAddress(officers.approver)] : []

const findEntry = ({ file }: World, address: Address): SafeEntry | undefined =>
  Object.values(file.safes ?? {}).find(one => one.address === address)

/** Reads the owners of these accounts, and of their owners. A key has none. */
async function readOwnership(world: World, accounts: readonly Address[], source: 'file' | 'chain'): Promise<Safes> {
  const safes = new Map<Address, Owners | undefined>()
  const queue = new Set(accounts)
  for (const address of queue) {
    const safe = (source === 'file' && findEntry(world, address)) || (await readSafe(world.client, address))
    safes.set(address, safe)
    for (const owner of safe?.owners ?? []) queue.add(owner)
  }
  return safes
}

async function findSharedKeys(world: World, officers: readonly Address[], source: 'file' | 'chain') {
  const safes = await readOwnership(world, officers, source)
  return [...safes.keys()].filter(key => !safes.get(key) && officers.every(one => listControlled(safes, key).has(one)))
}

/**
 * The hand-over waits while the admin, or an earlier admin's Safe, can sign alone for a recoverable Safe. Every such Safe counts,
 * because the file can name its officers later. The files of earlier releases have none.
 */
export async function listOfficerWaits(world: World): Promise<Note[]> {
  const admins = [world.file.admin, ...world.otherAdmins.filter(one => world.safes.has(one))]
  const waits: Note[] = []
  for (const [name, { address, recoverable }] of Object.entries(world.file.safes ?? {})) {
    if (!recoverable || !address || admins.includes(address)) continue
    for (const source of ['file', 'chain'] as const) {
      const safes = await readOwnership(world, [address], source)
      const admin = admins.find(one => listControlled(safes, one).has(address))
      if (!admin) continue
      const step =
        source === 'file' ? `take it out of safes.${name}.owners, and apply` : 'complete its change of owners'
      waits.push(
        wait(
          `the hand-over waits while the admin ${admin} can sign alone for the Safe "${name}": ${step} (docs/how-to/keys.md)`,
        ),
      )
      break
    }
  }
  return waits
}

/** No role shows this power, so the hand-over does not end it. */
export async function listOfficerPowers(world: World): Promise<string[]> {
  const officers = toPair(world.file.payments?.premiums)
  const controlled = listControlled(await readOwnership(world, officers, 'file'), world.file.admin)
  const [first, second] = officers.filter(one => controlled.has(one))
  if (!first) return []
  const power = second
    ? 'the power to sign for both officers, and so alone to redirect their payouts'
    : `the power to sign for the officer ${first}`
  return [`${power}. Each officer needs a recoverable Safe for which the admin cannot sign alone`]
}

/** @returns a warning if the NVM's Safe serves as an officer already @throws NexusError if the file would bring that about */
function checkNvmSafe({ file, fileName, manifest }: World): string[] {
  const safe = manifest.governance?.safe ?? file.nvm?.safe
  if (!safe) return []
  const isServing = toPair(manifest.officers).includes(getAddress(safe))
  if (isServing && manifest.governance) return [describeOfficerRemedy(safe)]
  // The review of the hand-over decides then: only it knows whether the NVM is installed already.
  if (isServing && file.seats) return []
  if (isServing || toPair(file.payments?.premiums).includes(getAddress(safe)))
    throw badNetwork(fileName, describeOfficerConflict(safe))
  return []
}

export const planOfficers: Step = async world => {
  const { file, fileName, manifest, client } = world
  const officers = toPair(file.payments?.premiums)
  const texts = checkNvmSafe(world)
  const describe = (key: Address) =>
    `the key of ${key} alone signs for both officers, and so can redirect every payout: give their Safes different owners`
  // The files of earlier releases have no "recoverable". They, and officers that serve already, must stay usable.
  const isNewFile = officers.some(one => findEntry(world, one)?.recoverable !== undefined)
  const serving = await findSharedKeys(world, toPair(manifest.officers), 'chain')
  const wanted = await findSharedKeys(world, officers, 'file')
  const added = wanted.filter(key => !serving.includes(key))
  if (isNewFile && added.length > 0) throw badNetwork(fileName, ...added.map(describe))
  texts.push(...[...serving, ...added].map(describe))
  if (!isDevelopmentChain(file.chain.id)) {
    // The plan of a hand-over names it among what the admin keeps.
    if (!file.seats || manifest.governance)
      texts.push(...(await listOfficerPowers(world)).map(power => `the admin has ${power}`))
    for (const address of officers) {
      const entry = findEntry(world, address)
      if (!entry && !(await readSafe(client, address)))
        texts.push(`if the officer ${address} loses its key, its buyers cannot be paid: use a Safe before you sell`)
      else if (!(entry?.recoverable ?? (await findTimelock(world, address))))
        texts.push(
          `if the owners of the officer ${address} fall silent, its buyers cannot be paid: list it in "safes" with "recoverable": true`,
        )
    }
  }
  return texts.map(text => warning(`${text} (docs/how-to/keys.md)`))
}
