import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import type { Hex } from '@nexus/kit/canonical'
import { tryAgainError } from '@nexus/kit/errors'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import { readMulticall } from '@nexus/runtime/rpc/multicall'
import type { RegistryTime } from './when.ts'

/** @throws NexusError `chain-unavailable`, retryable */
export async function readRegistryTime(chain: Chain, head: Head, registry: Hex): Promise<RegistryTime> {
  const names = ['pausedSeconds', 'pausedUntil', 'challengeSeconds'] as const
  const found = await readMulticall<number>(
    chain,
    head,
    names.map(functionName => ({ address: registry, abi: windowRegistryAbi, functionName })),
  )
  const [pausedSeconds, pausedUntil, challengeSeconds] = found
  if (pausedSeconds === undefined || pausedUntil === undefined || challengeSeconds === undefined)
    throw tryAgainError('chain-unavailable', `the registry ${registry} cannot be read now`)
  return { nowSeconds: head.timestamp, pausedSeconds, pausedUntil, challengeSeconds }
}
