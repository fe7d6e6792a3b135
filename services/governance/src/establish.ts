import { inputError } from '@nexus/kit/errors'
import {
  ensureDeployed,
  ensureSingletonFactory,
  isDeployed,
  mined,
  ownArtifact,
  safeArtifact,
  type Wiring,
} from '@nexus/runtime/chain/create2'
import { type Address, concat, encodeFunctionData, getAddress, type Hex, type LocalAccount, parseAbi, size } from 'viem'
import { type Call, targetCall } from './class-table.ts'
import { createSafe, modulesOf } from './create-safe.ts'
import { executeSigned, safeAbi } from './safe.ts'

/** Five seats change the constitution, so with fewer than six, one lost key would stop that. */
export const MIN_SEATS = 6
export const MAX_SEATS = 7
/** Who sign the installation. */
const THRESHOLD = 3
/** The number of signatures that the guard needs for the owners' own transactions (NexusGuard); the Safe then says so too, in every wallet. */
const SIGNATURES = 5
const seatOwnersAbi = parseAbi([
  'function deploy(bytes signer) returns (address owner)',
  'function ownerOf(bytes signer) view returns (address)',
])

/** The first holder of a seat. One of `owner` and a key that is no account's is needed. */
export interface FirstSeat {
  /** Owner of the Safe. An account, instead of an address, signs the installation; three of them must. */
  owner?: LocalAccount | Address
  /** ERC-7913. Default: the owner's own key. */
  signer?: Hex
  /** Or a P-256 public key, x ‖ y: the signer is OpenZeppelin's verifier and this key. Without `owner`, its SeatOwner owns. */
  p256?: Hex
  /** Or a public key of SLH-DSA-SHA2-128s, which withstands quantum computers: 32 bytes. As with `p256`, its SeatOwner can own. */
  slhDsa?: Hex
}

/** Everything that is put on chain. */
export interface Established {
  safe: Address
  nvm: Address
  nvmGuard: Address
  actionClasses: Address
  constitution: Address
  /** Safe's MultiSendCallOnly, listed as a batch. */
  multiSend: Address
  seatOwnerFactory: Address
  p256Verifier: Address
  slhDsaVerifier: Address
  safeSingleton: Address
  safeProxyFactory: Address
  fallbackHandler: Address
}

export interface EstablishOptions extends Wiring {
  /** Seat 0 first. */
  seats: readonly FirstSeat[]
  /**
   * Unix seconds: the end of the first terms, five years ahead at most. One for all, or one for each seat. Let them end apart: when all
   * end at once, nobody can open or answer a decision.
   */
  termEndsAt: number | readonly number[]
  /** Other calls of the Safe in the same transaction: class table, conditions, roles. Before the guards are set. */
  calls?: (established: Established) => readonly Call[] | Promise<readonly Call[]>
}

/**
 * Puts the NVM on chain: a Safe 1.5 of six or seven owners and threshold five, module, class table, constitution and guard, joined by one
 * transaction that three owners sign. The deployer has no right in any of it.
 *
 * Every address follows from the code, the seats and the term, so what was interrupted goes on where it stopped.
 * @throws NexusError `nvm-established` when that Safe has a module or a guard already, `bad-seats`, `too-few-signers`,
 * `no-singleton-factory`, `would-revert` when a call of the installation fails: then nothing of it is done
 */
export async function establishNvm(options: EstablishOptions): Promise<Established> {
  const { client, wallet, seats, termEndsAt, calls = () => [] } = options
  const wiring: Wiring = { client, wallet }
  requireSeatCount(seats.length)
  const signing = seats.flatMap(({ owner }) => (typeof owner === 'object' ? [owner] : [])).slice(0, THRESHOLD)
  if (signing.length < THRESHOLD)
    throw inputError('too-few-signers', `${THRESHOLD} owners must sign the installation; ${signing.length} can here`)

  const ground = await layGround(wiring, seats)
  const { holders, shared } = ground
  const { multiSend } = shared
  const safe = await ensureSafe(wiring, ground)
  const actionClasses = await ensureDeployed(wiring, 'ActionClasses', ownArtifact('ActionClasses'), [safe])
  const constitution = await ensureDeployed(wiring, 'Constitution', ownArtifact('Constitution'), [safe])
  const nvm = await ensureDeployed(wiring, 'NexusValidationModule', ownArtifact('NexusValidationModule'), [
    ...[safe, actionClasses, constitution],
    holders.map(({ owner, signer }, seat) => ({ owner, signer, termEndsAt: termOf(termEndsAt, seat) })),
  ])
  const nvmGuard = await ensureDeployed(wiring, 'NexusGuard', ownArtifact('NexusGuard'), [nvm])
  const established: Established = { ...shared, safe, nvm, nvmGuard, actionClasses, constitution }
  await executeSigned(wiring, {
    ...{ safe, multiSend, owners: signing },
    calls: [
      targetCall(actionClasses, multiSend, 'multiSend'),
      ...(await calls(established)),
      ...installation(established),
    ],
  })
  return established
}

function requireSeatCount(seats: number): void {
  if (seats < MIN_SEATS || seats > MAX_SEATS)
    throw inputError('bad-seats', `the NVM begins with ${MIN_SEATS} or ${MAX_SEATS} seats, not ${seats}`, { seats })
}

/** As their authors name them. */
export const safeContracts = {
  safeSingleton: 'SafeL2.sol/SafeL2',
  safeProxyFactory: 'proxies/SafeProxyFactory.sol/SafeProxyFactory',
  multiSend: 'libraries/MultiSendCallOnly.sol/MultiSendCallOnly',
  // it receives tokens and signs nothing: with a handler that has ERC-1271 three owners could sign for the Safe
  fallbackHandler: 'handler/TokenCallbackHandler.sol/TokenCallbackHandler',
} as const

/** The contracts that all NVMs of a chain share, and the holders of the seats. */
export interface Ground {
  shared: Omit<Established, 'safe' | 'nvm' | 'nvmGuard' | 'actionClasses' | 'constitution'>
  holders: readonly Holder[]
  owners: readonly Address[]
}

/** Deploys what is missing of the Safe's contracts, and the owners of seats that are held by other keys than accounts. */
export async function layGround(wiring: Wiring, seats: readonly FirstSeat[]): Promise<Ground> {
  requireSeatCount(seats.length)
  await ensureSingletonFactory(wiring)
  const ensureSafeContract = (name: keyof typeof safeContracts) =>
    ensureDeployed(wiring, name, safeArtifact(safeContracts[name]))
  const safeSingleton = await ensureSafeContract('safeSingleton')
  const safeProxyFactory = await ensureSafeContract('safeProxyFactory')
  const multiSend = await ensureSafeContract('multiSend')
  const fallbackHandler = await ensureSafeContract('fallbackHandler')
  const seatOwnerFactory = await ensureDeployed(wiring, 'SeatOwnerFactory', ownArtifact('SeatOwnerFactory'))
  const p256Verifier = await ensureDeployed(wiring, 'ERC7913P256Verifier', ownArtifact('ERC7913P256Verifier'))
  const slhDsaVerifier = await ensureDeployed(wiring, 'SlhDsaVerifier', ownArtifact('SlhDsaVerifier'))

  const holders: Holder[] = []
  for (const [seat, first] of seats.entries())
    holders.push(await holderOf(wiring, { seat, first, seatOwnerFactory, p256Verifier, slhDsaVerifier }))
  const owners = holders.map(({ owner }) => owner)
  if (new Set(owners).size !== seats.length) throw inputError('bad-seats', 'two seats have the same owner', { owners })
  const shared = {
    ...{ multiSend, seatOwnerFactory, p256Verifier, slhDsaVerifier },
    ...{ safeSingleton, safeProxyFactory, fallbackHandler },
  }
  return { shared, holders, owners }
}

/** The calls that make the NVM the Safe's own. It comes last, since what is protected cannot be listed any more. */
export function installation({ safe, nvm, nvmGuard, actionClasses, constitution }: Established): Call[] {
  const own = (functionName: 'enableModule' | 'setModuleGuard' | 'setGuard', of: Address): Call => ({
    ...{ to: safe, value: 0n, data: encodeFunctionData({ abi: safeAbi, functionName, args: [of] }) },
  })
  const threshold = encodeFunctionData({ abi: safeAbi, functionName: 'changeThreshold', args: [BigInt(SIGNATURES)] })
  return [
    ...[nvm, nvmGuard, constitution].map(target => targetCall(actionClasses, target, 'protected')),
    { to: safe, value: 0n, data: threshold },
    own('enableModule', nvm),
    own('setModuleGuard', nvmGuard),
    own('setGuard', nvmGuard),
  ]
}

export function termOf(termEndsAt: number | readonly number[], seat: number): number {
  const term = typeof termEndsAt === 'number' ? termEndsAt : termEndsAt[seat]
  if (term === undefined) throw inputError('bad-seats', `seat ${seat} has no term`, { seat })
  return term
}

export interface Holder {
  owner: Address
  signer: Hex
}

async function holderOf(
  wiring: Wiring,
  {
    seat,
    first,
    seatOwnerFactory,
    p256Verifier,
    slhDsaVerifier,
  }: { seat: number; first: FirstSeat } & Pick<Established, 'seatOwnerFactory' | 'p256Verifier' | 'slhDsaVerifier'>,
): Promise<Holder> {
  const { p256, slhDsa } = first
  if (p256 && (first.signer || slhDsa || size(p256) !== 64))
    throw inputError('bad-seats', `seat ${seat}: a P-256 key is 64 bytes, and instead of any other signer`, { seat })
  if (slhDsa && (first.signer || size(slhDsa) !== 32))
    throw inputError('bad-seats', `seat ${seat}: an SLH-DSA key is 32 bytes, and instead of any other signer`, { seat })
  const named = typeof first.owner === 'object' ? first.owner.address : first.owner
  const key = p256 ? concat([p256Verifier, p256]) : slhDsa ? concat([slhDsaVerifier, slhDsa]) : undefined
  const signer = key ?? first.signer ?? named
  if (!signer) throw inputError('bad-seats', `seat ${seat} has neither owner nor key`, { seat })
  if (named) return { owner: getAddress(named), signer }
  if (size(signer) === 20) return { owner: getAddress(signer), signer }
  const factory = { address: seatOwnerFactory, abi: seatOwnersAbi } as const
  const owner = await wiring.client.readContract({ ...factory, functionName: 'ownerOf', args: [signer] })
  if (!(await isDeployed(wiring, owner)))
    await mined(wiring, `deploy the owner of seat ${seat}`, {
      ...{
        to: seatOwnerFactory,
        data: encodeFunctionData({ abi: seatOwnersAbi, functionName: 'deploy', args: [signer] }),
      },
    })
  return { owner, signer }
}

/** @throws NexusError `nvm-established` when that Safe has a module already */
async function ensureSafe(wiring: Wiring, { shared, owners }: Ground): Promise<Address> {
  const safe = await createSafe(wiring, { ...shared, owners, threshold: THRESHOLD, saltNonce: 0n })
  const [module] = await modulesOf(wiring, safe)
  if (!module) return safe
  throw inputError('nvm-established', `the Safe ${safe} of these owners has the module ${module} already`, {
    safe,
    module,
    deployer: wiring.wallet.account.address,
  })
}
