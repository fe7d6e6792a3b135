/** Which existing Safe the NVM can take over. docs/how-to/safe.md lists the attacks that each condition stops. */
import { inputError } from '@nexus/kit/errors'
import { ownArtifact, placed, safeArtifact } from '@nexus/runtime/chain/create2'
import { type Address, getAddress, keccak256, type PublicClient, stringToHex, toHex, zeroAddress } from 'viem'
import { SENTINEL } from '../create-safe.ts'
import { type EstablishOptions, safeContracts, termOf } from '../establish.ts'
import { guardSlots, safeAbi } from '../safe-abi.ts'
import { findOldSingleton, type OldSingleton } from './migration.ts'

export interface TakeOver extends Pick<EstablishOptions, 'seats' | 'termEndsAt'> {
  safe: Address
  /** Tells the NVMs of several networks apart. */
  accessManager: Address
}

const SINGLETON_SLOT = 0n
const HANDLER_SLOT = BigInt(keccak256(stringToHex('fallback_manager.handler.address')))
const MAX_LISTED_MODULES = 20n

/** Safe's two contracts of version 1.5. An address follows from the code, whereas any contract can claim a version. */
export const listSingletons = (): Address[] =>
  [safeContracts.safeSingleton, 'Safe.sol/Safe'].map(name => placed(safeArtifact(name)).address)

/** The NVM's four contracts, in the order of their deployment. @throws NexusError `bad-seats` */
export function placeNvm({ safe, seats, termEndsAt, accessManager }: TakeOver) {
  const holders = seats.map(({ owner: given }, seat) => {
    if (!given)
      throw inputError(
        'bad-seats',
        `seat ${seat} needs an "owner" of the Safe ${safe}. It can get another kind of key after the hand-over`,
        { seat },
      )
    const owner = getAddress(typeof given === 'object' ? given.address : given)
    return { owner, signer: owner, termEndsAt: termOf(termEndsAt, seat) }
  })
  const salt = keccak256(stringToHex(JSON.stringify([getAddress(accessManager), holders])))
  const place = (name: string, ...args: unknown[]) => ({ name, ...placed(ownArtifact(name), args, salt) })
  const actionClasses = place('ActionClasses', safe)
  const constitution = place('Constitution', safe)
  const nvm = place('NexusValidationModule', safe, actionClasses.address, constitution.address, holders)
  return { holders, contracts: { actionClasses, constitution, nvm, nvmGuard: place('NexusGuard', nvm.address) } }
}

export interface SafeBefore {
  threshold: number
  /** An earlier run has put this NVM on it. */
  isInstalled: boolean
  /** Present if the Safe must migrate to 1.5.0. */
  old?: OldSingleton
}

async function readAddressAt(client: PublicClient, address: Address, slot: bigint): Promise<Address> {
  const word = await client.getStorageAt({ address, slot: toHex(slot, { size: 32 }) })
  if (!word) throw new Error(`the endpoint gave no storage of ${address}`)
  return getAddress(`0x${word.slice(2).padStart(40, '0').slice(-40)}`)
}

/** The Safe's version, if it is one that must migrate. */
export const readOldSingleton = async (client: PublicClient, safe: Address): Promise<OldSingleton | undefined> =>
  findOldSingleton(await readAddressAt(client, safe, SINGLETON_SLOT))

/** @throws NexusError `unsuitable-safe`, with every step that its owners must take first */
export async function checkSafe(client: PublicClient, takeOver: TakeOver): Promise<SafeBefore> {
  const { safe: address } = takeOver
  const refuse = (steps: string[]) =>
    inputError('unsuitable-safe', `the NVM cannot take over ${address} yet. First ${steps.join('; then ')}`, {
      safe: address,
      steps,
    })
  const readSlot = (slot: bigint) => readAddressAt(client, address, slot)
  if (!(await client.getCode({ address }))) throw refuse(['create the Safe on this chain, or correct its address'])
  const singleton = await readSlot(SINGLETON_SLOT)
  const old = findOldSingleton(singleton)
  if (!old && !listSingletons().includes(singleton))
    throw refuse([
      `check that it is a Safe of version 1.3.0, 1.4.1 or 1.5.0. It runs the code at ${singleton}, which is none of Safe's own addresses for these: a copy at another address could be any code. Update a Safe before 1.3.0 in Safe's app`,
    ])

  const safe = { address, abi: safeAbi } as const
  const [owners, threshold, [modules], guard, moduleGuard, handler] = await Promise.all([
    client.readContract({ ...safe, functionName: 'getOwners' }),
    client.readContract({ ...safe, functionName: 'getThreshold' }),
    client.readContract({ ...safe, functionName: 'getModulesPaginated', args: [SENTINEL, MAX_LISTED_MODULES] }),
    readSlot(guardSlots.guard),
    readSlot(guardSlots.moduleGuard),
    readSlot(HANDLER_SLOT),
  ])
  const { holders, contracts } = placeNvm(takeOver)
  const isInstalled =
    !old &&
    `${modules}` === contracts.nvm.address &&
    [guard, moduleGuard].every(one => one === contracts.nvmGuard.address)
  const seated = holders.map(({ owner }) => owner)
  const steps = [
    ...owners.filter(one => !seated.includes(one)).map(one => `remove the owner ${one}, or give it a seat`),
    ...seated.filter(one => !owners.includes(one)).map(one => `add ${one} as an owner, because it has a seat`),
  ]
  if (isInstalled) {
    const wanted = placed(safeArtifact(safeContracts.fallbackHandler)).address
    if (handler !== wanted) steps.push(`set its fallback handler to ${wanted}, which signs nothing`)
  } else {
    steps.push(...modules.map(one => `disable its module ${one}`))
    if (guard !== zeroAddress) steps.push(`remove its guard ${guard}`)
    if (moduleGuard !== zeroAddress)
      steps.push(
        `remove its module guard ${moduleGuard}. If an unfinished hand-over has set that, put its seats and terms back in the file instead`,
      )
  }
  if (steps.length > 0) throw refuse(steps)
  return { threshold: Number(threshold), isInstalled, ...(old && { old }) }
}
