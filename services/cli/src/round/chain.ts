import type { ActionContext } from '@nexus/actions/action'
import { roundsOn } from '@nexus/funding/chain/network'
import { readRound } from '@nexus/funding/chain/round'
import { type RoundTokens, readRoundTokens } from '@nexus/funding/chain/tokens'
import { inputError, NexusError } from '@nexus/kit/errors'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import { parseAddress } from '../shared/suite.ts'
import type { Deps } from '../shared/write.ts'
import type { RoundView } from './text.ts'

/** Runs reads of a round. Commands report an unknown round as the factory's revert, with exit status 3. */
export const readingRound = <T>(work: () => Promise<T>): Promise<T> =>
  withChainErrors(work).catch(error => {
    throw error instanceof NexusError && error.code === 'no-such-round' ? error.cause : error
  })

export const tokensAt = (network: CommandNetwork, text: string): Promise<RoundTokens> =>
  readingRound(() => readRoundTokens(network, parseAddress(text)))

export async function roundAt(network: CommandNetwork, text: string): Promise<RoundView> {
  const known = await tokensAt(network, text)
  return { ...known, round: await withChainErrors(() => readRound(roundsOn(network), known.address)) }
}

/** `--as-calls` has no key, so the account is only looked up for an action that needs it. */
export const contextOf = (deps: Deps): ActionContext => ({
  chain: deps.network,
  get account() {
    return deps.account.address
  },
})

/** @throws NexusError `bad-project` */
export function parseProject(text: string): number {
  if (/^\d{1,5}$/.test(text)) return Number(text)
  throw inputError('bad-project', `invalid project "${text}": expected its number, starting at 0`, { text })
}

/** By number or symbol; the asset where nothing is said. @throws NexusError `no-such-token` */
export function tokenNamed({ tokens }: RoundTokens, text = '0'): number {
  const index = /^\d$/.test(text) ? Number(text) : tokens.findIndex(({ symbol }) => symbol === text)
  if (tokens[index]) return index
  throw inputError(
    'no-such-token',
    `the round does not accept "${text}"; use one of: ${tokens.map(({ symbol }) => symbol).join(', ')}`,
    {
      text,
    },
  )
}
