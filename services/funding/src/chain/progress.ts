/** The progress reports that projects publish through their round's factory. */

import { hasFunction } from '@nexus/actions/has-function'
import type { PlannedCall } from '@nexus/actions/planned-call'
import type { Readable } from '@nexus/actions/reading'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { inputError } from '@nexus/kit/errors'
import { textIn } from '@nexus/kit/published-text'
import { blockTimes } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { publishProjectText } from './dossier.ts'
import { roundsOn } from './network.ts'

export interface ProgressReport {
  projectId: number
  /** Unix seconds. */
  reportedAt: number
  transaction: Hex
  /** The project wrote it. It is the report's URI if the text is not on chain. */
  text: string
}

/** Oldest first. */
export async function readProgress(network: Readable, round: Address, toBlock: bigint): Promise<ProgressReport[]> {
  const { factory, fromBlock } = roundsOn(network)
  const events = await readEvents(network.client, {
    address: factory,
    abi: roundFactoryAbi,
    eventName: 'ProgressReported',
    args: { round },
    fromBlock,
    toBlock,
    strict: true,
  })
  const timeOf = blockTimes(network)
  return Promise.all(
    events.map(async ({ args: { projectId, uri, reportHash }, blockNumber, transactionHash }) => ({
      projectId,
      reportedAt: await timeOf(blockNumber),
      transaction: transactionHash,
      text: textIn(uri, reportHash) ?? uri,
    })),
  )
}

/** Factories of the first four releases take none. */
export const takesProgress = (network: Readable): Promise<boolean> =>
  hasFunction(network, roundsOn(network).factory, 'reportProgress(address,uint32,bytes32,string)')

/** @throws NexusError `usage` */
export async function planProgress(
  network: Readable,
  round: Address,
  projectId: number,
  text: string,
): Promise<PlannedCall> {
  if (!(await takesProgress(network)))
    throw inputError('usage', 'the rounds of this network are of an earlier release, and take no progress reports')
  const { hash, uri } = publishProjectText(text)
  return {
    label: 'reportProgress',
    address: roundsOn(network).factory,
    abi: roundFactoryAbi,
    functionName: 'reportProgress',
    args: [round, projectId, hash, uri],
  }
}
