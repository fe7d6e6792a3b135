import {
  ensureDeployed,
  isDeployed,
  mined,
  ownArtifact,
  placed,
  SINGLETON_FACTORY,
  safeArtifact,
  type Wiring,
} from '@nexus/runtime/chain/create2'
import { GAS_CAP } from '@nexus/runtime/gas/margin'
import { createGasScale } from '@nexus/runtime/gas/schedule'
import { type Address, encodeFunctionData, type LocalAccount } from 'viem'
import type { SendAsAdmin } from './call.ts'
import { type Call, targetCall } from './class-table.ts'
import { addressOfSafe, createSafe, type SafeOptions } from './create-safe.ts'
import {
  type Established,
  type EstablishOptions,
  type Ground,
  installation,
  layGround,
  safeContracts,
  termOf,
} from './establish.ts'
import { encodeExecution, executeSigned, safeAbi } from './safe.ts'
import { approvalOf } from './safe-abi.ts'

export interface FoundOptions extends EstablishOptions {
  /** Signs the installation, and has no right afterwards. It must hold the powers that the Safe will get: it could abuse them before too. */
  founder: LocalAccount | { address: Address }
  /** For a founder that is only an address. Left out: the wallet is the founder. */
  sendAsAdmin?: SendAsAdmin | undefined
  /** Tells several Safes of one founder apart. */
  saltNonce: bigint
}

/** For the module, the guard and the change of owners, rounded up. */
const INSTALLATION_GAS = 10_000_000
/** It stands before the first owner in a Safe's list. */
const OWNERS_HEAD: Address = '0x0000000000000000000000000000000000000001'

type Founding = Pick<FoundOptions, 'founder' | 'saltNonce'>

const safeOptions = ({ founder, saltNonce }: Founding): SafeOptions => ({
  ...{ owners: [founder.address], threshold: 1, saltNonce },
  safeSingleton: placed(safeArtifact(safeContracts.safeSingleton)).address,
  safeProxyFactory: placed(safeArtifact(safeContracts.safeProxyFactory)).address,
  fallbackHandler: placed(safeArtifact(safeContracts.fallbackHandler)).address,
})

/** Where the Safe is, or will be. */
export const foundedSafe = (founding: Founding): Address => addressOfSafe(safeOptions(founding))

/**
 * Puts the NVM on chain as `establishNvm` does, without a signature of any seat: the founder creates the Safe as its only owner. One
 * transaction then makes the six seats its owners, removes the founder, and sets module and guards. What was interrupted goes on where it stopped.
 */
export async function foundNvm(options: FoundOptions): Promise<Established> {
  const { client, wallet, seats, termEndsAt, founder, calls = () => [] } = options
  const wiring: Wiring = { client, wallet }
  const ground = await layGround(wiring, seats)
  const { shared, holders } = ground
  const safe = await createSafe(wiring, safeOptions(options))
  const actionClasses = await ensureDeployed(wiring, 'ActionClasses', ownArtifact('ActionClasses'), [safe])
  const constitution = await ensureDeployed(wiring, 'Constitution', ownArtifact('Constitution'), [safe])
  // The module can only be created while the Safe's owners are the holders of its seats, and the guard after it.
  const module = placed(ownArtifact('NexusValidationModule'), [
    ...[safe, actionClasses, constitution],
    holders.map(({ owner, signer }, seat) => ({ owner, signer, termEndsAt: termOf(termEndsAt, seat) })),
  ])
  const guard = placed(ownArtifact('NexusGuard'), [module.address])
  const established: Established = {
    ...{ ...shared, safe, actionClasses, constitution, nvm: module.address, nvmGuard: guard.address },
  }
  const nonceOf = () => client.readContract({ address: safe, abi: safeAbi, functionName: 'nonce' })
  function execute(batch: readonly Call[]) {
    const { multiSend } = shared
    if ('source' in founder) return executeSigned(wiring, { safe, multiSend, owners: [founder], calls: batch })
    const label = 'install module and guards'
    const call = { to: safe, value: 0n, data: encodeExecution(multiSend, batch, approvalOf(founder.address)) }
    return options.sendAsAdmin?.({ ...call, label }) ?? mined(wiring, label, call)
  }
  const create = ({ data }: { data: Call['data'] }): Call => ({ to: SINGLETON_FACTORY, value: 0n, data })
  if ((await nonceOf()) === 0n)
    await execute([targetCall(actionClasses, shared.multiSend, 'multiSend'), ...(await calls(established))])
  const threshold = await client.readContract({ address: safe, abi: safeAbi, functionName: 'getThreshold' })
  if ((await nonceOf()) === 0n || threshold > 1n) return established
  const seating = ownerCalls(safe, founder.address, ground)
  if (!(await isDeployed(wiring, module.address))) {
    if (await fitsOneTransaction(wiring)) {
      await execute([...seating, create(module), create(guard), ...installation(established)])
      return established
    }
    // The seats own the Safe only within this transaction, because each of them could act alone at a threshold of one.
    await execute([...seating, create(module), ...restoreFounder(safe, founder.address, ground)])
  }
  await ensureDeployed(wiring, 'NexusGuard', ownArtifact('NexusGuard'), [module.address])
  await execute([...seating, ...installation(established)])
  return established
}

/** Under Amsterdam's rules, module and guard together need more gas than endpoints estimate. */
async function fitsOneTransaction({ client }: Wiring): Promise<boolean> {
  const scale = createGasScale(client)
  await scale.measure()
  return scale.apply(INSTALLATION_GAS) <= GAS_CAP
}

/** Undoes `ownerCalls`. */
function restoreFounder(safe: Address, founder: Address, { owners }: Ground): Call[] {
  const isSeat = owners.includes(founder)
  const previous = isSeat ? OWNERS_HEAD : founder
  const added = owners.filter(owner => owner !== founder).reverse()
  return [
    ...(isSeat
      ? []
      : [encodeFunctionData({ abi: safeAbi, functionName: 'addOwnerWithThreshold', args: [founder, 1n] })]),
    ...added.map(owner =>
      encodeFunctionData({ abi: safeAbi, functionName: 'removeOwner', args: [previous, owner, 1n] }),
    ),
  ].map(data => ({ to: safe, value: 0n, data }))
}

/** The holders of the seats in place of the founder, unless the founder is one of them. */
function ownerCalls(safe: Address, founder: Address, { owners }: Ground): Call[] {
  const call = (data: Call['data']): Call => ({ to: safe, value: 0n, data })
  const added = owners.filter(owner => owner !== founder)
  const calls = added.map(owner =>
    call(encodeFunctionData({ abi: safeAbi, functionName: 'addOwnerWithThreshold', args: [owner, 1n] })),
  )
  const [first] = added // a Safe lists the latest owner first, so that the founder comes after this one
  if (!first || added.length < owners.length) return calls
  const removal = encodeFunctionData({ abi: safeAbi, functionName: 'removeOwner', args: [first, founder, 1n] })
  return [...calls, call(removal)]
}
