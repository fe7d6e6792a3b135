/** Prepares a run for play without the whole story. */
import { existsSync, readFileSync } from 'node:fs'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { accounts } from '../accounts.ts'
import { fundBuilders } from '../builders.ts'
import { roundsRole, welcomeCity } from '../commons/city.ts'
import { endow } from '../commons/endow.ts'
import { openRail } from '../governance/open-rail.ts'
import { handOverPowers, institutions } from '../institutions.ts'
import type { RunLayout } from '../layout.ts'
import { seconds } from '../scenario.ts'
import type { Stack } from '../stack.ts'
import type { Network } from '../stage.ts'
import { openSeason } from './open-season.ts'
import { isPlayable, playDeps } from './season.ts'

/** The invented gauge has forty years by the first season. */
const BEGINS = '2018-07-01'

/** A tour that has ended leaves its season to whoever serves it. */
export const awaitsSeason = (layout: RunLayout): boolean =>
  !isPlayable(layout) && existsSync(layout.outcome) && JSON.parse(readFileSync(layout.outcome, 'utf8')).story === 'tour'

/** Gives a new network what the tour leaves: six seats, and a rail. */
export async function foundInstitutions(network: Network, { railsUrl }: Stack): Promise<void> {
  await network.clock.moveTo(seconds(BEGINS))
  await handOverPowers(network)
  await openRail({ ...network, railsUrl }, institutions(network), () => {})
}

/** Needs no running service. After an interruption it can be repeated. */
export async function openFirstSeason(layout: RunLayout, rpcUrl: string): Promise<void> {
  const deps = playDeps(layout, rpcUrl)
  const { rpc, manifest } = deps
  const [mayOpenRounds] = await rpc.client.readContract({
    address: manifest.accessManager,
    abi: accessManagerAbi,
    functionName: 'hasRole',
    args: [roundsRole(), accounts.city.address],
  })
  if (!mayOpenRounds) await welcomeCity(deps, institutions(deps))
  await endow(rpc, [accounts.city, accounts.attester, accounts.reviewer])
  await fundBuilders(rpc, manifest)
  await openSeason(deps)
}
