/** The city's credits in one round: what is offered, what is funded, and what comes back. */

import { type Asset, readBalance } from '@nexus/actions/asset'
import { requireNoLockRisk } from '@nexus/actions/lock-risk'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { roundCreditsAbi } from '@nexus/chain/abi/RoundCredits'
import { transferCall } from '@nexus/chain/token'
import { inputError } from '@nexus/kit/errors'
import { type Address, erc20Abi } from 'viem'
import { type PhaseName, phases } from '../chain/round.ts'
import type { RoundTerms } from '../chain/terms.ts'
import { getToken, readRoundTokens } from '../chain/tokens.ts'
import { isRegister, type Register, readRegister, registerAt, registerCall } from './register.ts'

export const MAX_CREDITS = 0xffff
const MAX_CREDIT_ASSETS = 2n ** 80n

/** Amounts are base units of `asset`. */
export interface Credits {
  round: Address
  terms: RoundTerms
  phase: PhaseName
  asset: Asset
  /** Holds the money. Fund it by a plain transfer. */
  address: Address
  /** For each resident; 0 until the clerk offers credits. */
  creditsEach: number
  /** What one credit is worth. */
  creditAssets: bigint
  /** The number of residents when the credits were offered. */
  offeredTo: number
  ballots: number
  hasStarted: boolean
  /** Whether it has, or had, enough for voting to start. */
  isFunded: boolean
  heldAssets: bigint
  /** What ballots give to projects. */
  spentAssets: bigint
  /** What it lacks for every resident to use all credits. 0 once voting is over. */
  missingAssets: bigint
}

export interface RegisterDescription extends Register {
  credits: Credits[]
}

const NO_OFFER = { creditAssets: 0n, creditsEach: 0, residents: 0, ballots: 0, hasStarted: false }

export const isVotingOver = (phase: PhaseName): boolean => phase !== 'application' && phase !== 'contribution'

export function missingAssetsFor(credits: Omit<Credits, 'missingAssets'>, residents: number): bigint {
  const { creditAssets, creditsEach, heldAssets, spentAssets, hasStarted, offeredTo, phase } = credits
  const count = hasStarted ? residents : Math.max(residents, offeredTo)
  const missing = BigInt(count * creditsEach) * creditAssets - heldAssets - spentAssets
  return missing > 0n && !isVotingOver(phase) ? missing : 0n
}

export const readCredits = (network: Readable, register: Register, round: Address): Promise<Credits> =>
  withChainErrors(async () => {
    const { client } = network
    const [known, address, { number: blockNumber }] = await Promise.all([
      readRoundTokens(network, round),
      client.readContract({ ...registerAt(register.address), functionName: 'creditsOf', args: [round] }),
      client.getBlock(),
    ])
    // One block, because each ballot moves money from what is held to what is spent.
    const at = { address: round, abi: quadraticRoundAbi, blockNumber } as const
    const token = { address: known.terms.asset, abi: erc20Abi, blockNumber } as const
    const [phaseIndex, projectCount, heldAssets, { residents: offeredTo, ...offer }] = await Promise.all([
      client.readContract({ ...at, functionName: 'phase' }),
      client.readContract({ ...at, functionName: 'projectCount' }),
      client.readContract({ ...token, functionName: 'balanceOf', args: [address] }),
      register.rounds.includes(known.address)
        ? client.readContract({ address, abi: roundCreditsAbi, functionName: 'offer', blockNumber })
        : NO_OFFER,
    ])
    const phase = phases[phaseIndex]
    if (!phase) throw new Error(`round ${round} has phase ${phaseIndex}`)
    const tallies = await Promise.all(
      Array.from({ length: Number(projectCount) }, (_, n) =>
        client.readContract({ ...at, functionName: 'tallyOf', args: [n] }),
      ),
    )
    const neededAssets = BigInt(offeredTo * offer.creditsEach) * offer.creditAssets
    const credits = {
      round: known.address,
      terms: known.terms,
      phase,
      asset: getToken(known, 0),
      address,
      ...offer,
      offeredTo,
      isFunded: offer.hasStarted || (neededAssets > 0n && heldAssets >= neededAssets),
      heldAssets,
      spentAssets: tallies.reduce((sum, [, contributed]) => sum + contributed, 0n),
    }
    return { ...credits, missingAssets: missingAssetsFor(credits, register.counts.residents) }
  })

/** @throws NexusError `no-such-register` */
export async function describeRegister(network: Readable, address: Address): Promise<RegisterDescription> {
  const register = await readRegister(network, address)
  return { ...register, credits: await Promise.all(register.rounds.map(one => readCredits(network, register, one))) }
}

/** @throws NexusError `no-such-round`, `no-such-register` */
export async function readRoundRegister(network: Readable, round: Address) {
  const { gate } = (await readRoundTokens(network, round)).terms
  if (!(await withChainErrors(() => isRegister(network, gate))))
    throw inputError('no-such-register', `round ${round} has no credits: its gate is not a register of residents`)
  const register = await readRegister(network, gate)
  return { register, credits: await readCredits(network, register, round) }
}

export interface CreditsWish {
  creditsEach: number
  creditAssets: bigint
  /** Pays what is missing. */
  payer?: Address | undefined
}

/** Plans only what differs, so a repetition pays nothing twice. @throws NexusError `bad-credits`, `voting-closed`, `overlong-round`, `unknown-results` */
export async function planCredits(network: Readable, register: Register, credits: Credits, wish: CreditsWish) {
  const { creditsEach, creditAssets, payer } = wish
  const { residents } = register.counts
  if (!Number.isInteger(creditsEach) || creditsEach < 1 || creditsEach > MAX_CREDITS)
    throw inputError('bad-credits', `invalid number of credits: expected a whole number from 1 to ${MAX_CREDITS}`)
  if (creditAssets < 1n || creditAssets > MAX_CREDIT_ASSETS)
    throw inputError('bad-credits', 'invalid worth of a credit: expected 1 to 2^80 base units')
  if (residents === 0) throw inputError('bad-credits', 'the register has no residents: load the list first')
  if (isVotingOver(credits.phase)) throw inputError('voting-closed', `voting in round ${credits.round} is over`)
  requireNoLockRisk(credits.terms)
  const isSame = creditsEach === credits.creditsEach && creditAssets === credits.creditAssets
  if (credits.hasStarted && !isSame)
    throw inputError('bad-credits', 'residents have voted, so the number and worth of credits can no longer change')

  const calls: PlannedCall[] = []
  if (!isSame || (!credits.hasStarted && credits.offeredTo !== residents))
    calls.push(registerCall(register.address, 'offerCredits', [credits.round, creditsEach, creditAssets]))
  const missingAssets = missingAssetsFor({ ...credits, creditsEach, creditAssets, offeredTo: residents }, residents)
  if (payer && missingAssets > 0n) {
    const { address } = credits.asset
    const balance = await readBalance(network, address, payer)
    if (balance < missingAssets)
      throw inputError('bad-credits', `${payer} has ${balance} base units, and the credits need ${missingAssets}`)
    calls.push({
      label: 'fund',
      ...transferCall(address, credits.address, missingAssets),
    })
  }
  return { calls, missingAssets }
}
