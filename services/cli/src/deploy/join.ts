import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { type ChainRules, firstSeatOf, readRules } from '@nexus/deploy/network/rules'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { inputError, NexusError } from '@nexus/kit/errors'
import { parseUtcSeconds } from '@nexus/kit/time'
import { currentCommittees } from '@nexus/staking/committee/committees'
import { openNetwork, withChainErrors } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { asVerdict } from '../shared/refusal.ts'
import { signerOf } from '../shared/signer.ts'
import { type PlannedCall, send } from '../shared/write.ts'
import { type DeployOptions, placeContracts } from './contracts.ts'
import { handOverSeats } from './hand-over.ts'
import type { SeatsFile } from './seats-file.ts'

export interface JoinOptions extends DeployOptions {
  join: string
  joinRpc?: string
  activeFrom?: string
}

/**
 * Puts the suite on another chain, with the institutions, the committee and the bonds of the first. Each step that is done is left out when it
 * runs again.
 */
export async function joinChain(options: JoinOptions, isFeeChosen: boolean): Promise<void> {
  if (!options.joinRpc) throw inputError('no-rpc', 'say where the first chain is: add --join-rpc URL')
  const rules = await readRules(await openNetwork({ rpc: options.joinRpc, manifest: options.join }))
  const { committee } = rules
  if (!committee)
    throw inputError('no-committee', `the chain of ${options.join} has no operators yet: announce them there first`)
  const placed = await placeContracts(options, isFeeChosen, rules)
  if (!placed.sent) return emit(options.json === true, placed, () => 'nothing was sent')
  if (!(await hasCommittee(options)) && rules.operatorBond !== '0' && !options.activeFrom)
    return emit(options.json === true, { ...placed, waitsFor: 'bonds' }, () =>
      [
        `the contracts are there; their addresses are in ${options.manifest}. Next:`,
        '  1. Agree on a time, and let each operator post its bond with `nexus operator bond`.',
        '  2. Run this command again, with that time as --active-from.',
      ].join('\n'),
    )
  const announced = await announce(options, committee)
  const seats = seatsOf(rules, (await withChainErrors(() => assetOf(options))).symbol)
  const handed = seats && (await handOverSeats(seats, options))
  emit(options.json === true, { ...placed, announced, handOver: handed?.document ?? null }, () =>
    [
      `the contracts are there, with the ${committee.operators.length} operators of the first chain; their addresses are in ${options.manifest}`,
      handed?.text ?? 'the first chain has not handed over its powers yet: do both with `nexus deploy hand-over`',
      'each chain has its own arbiters, gate and commons: `nexus doctor` names what this one still needs',
    ].join('\n'),
  )
}

const assetOf = async (options: JoinOptions) => {
  const { manifest } = await openNetwork(options)
  const [symbol = ''] = Object.keys(manifest.assets)
  return { symbol }
}

/** In force, or announced. */
async function hasCommittee(options: JoinOptions): Promise<boolean> {
  const network = await openNetwork(options)
  return (await withChainErrors(() => currentCommittees(network))).length > 0
}

/** @returns whether it had to be done */
async function announce(options: JoinOptions, committee: NonNullable<ChainRules['committee']>): Promise<boolean> {
  if (await hasCommittee(options)) return false
  const network = await openNetwork(options)
  const { client, manifest } = network
  const { operators, pqKeyHashes, quorum } = committee
  const from = options.activeFrom
    ? parseUtcSeconds(options.activeFrom)
    : Number((await withChainErrors(() => client.getBlock())).timestamp)
  const call: PlannedCall = {
    label: 'announce the operators',
    address: manifest.operatorBonds ?? '0x',
    abi: evidenceBondsAbi,
    functionName: 'announce',
    args: [operators, pqKeyHashes, quorum, BigInt(from), from],
  }
  const account = await signerOf(options)
  const sendOnce = () => asVerdict(() => send({ network, account, abi: eventsAndErrorsAbi }, [call]))
  try {
    await sendOnce()
  } catch (error) {
    // the chain went on between the simulation and the block
    if (!(error instanceof NexusError) || error.code !== 'reverted') throw error
    if (!(await hasCommittee(options))) await sendOnce()
  }
  return true
}

function seatsOf({ seats, disputeBond }: ChainRules, symbol: string): SeatsFile | null {
  if (!seats || disputeBond === null) return null
  return {
    disputeBond: `${disputeBond} ${symbol}`,
    names: seats.map(({ seatId }) => `seat ${seatId} of the first chain`),
    seats: seats.map(firstSeatOf),
    termEndsAt: seats.map(({ termEndsAt }) => termEndsAt),
  }
}
