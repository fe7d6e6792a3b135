import { withChainErrors } from '@nexus/actions/reading'
import { leavesOut, type System } from '@nexus/chain/systems'
import { NexusError } from '@nexus/kit/errors'
import { type Finding, unknown } from '@nexus/runtime/doctor/finding'
import type { DeployedNetwork } from '../network/network.ts'
import { checkBrakes } from './brakes.ts'
import {
  checkAccredited,
  checkAppeals,
  checkArbiters,
  checkCommons,
  checkIssuer,
  checkLimit,
  checkReserve,
} from './complaints.ts'
import { checkBonds, checkCommittee, checkStores } from './evidence.ts'
import { checkHandOver } from './hand-over.ts'
import { checkAttestations, checkGate } from './rounds.ts'
import { checkWeaknesses } from './weaknesses.ts'

/** A check, and the system that it is about. */
type Check = readonly [run: (network: DeployedNetwork) => Promise<Finding>, system?: System]

/** In the order of the steps that mend them. */
const checks: Readonly<Record<string, Check>> = {
  bonds: [checkBonds, 'oracle'],
  committee: [checkCommittee, 'oracle'],
  stores: [checkStores, 'oracle'],
  EAS: [checkAttestations, 'rounds'],
  gate: [checkGate, 'rounds'],
  issuer: [checkIssuer, 'oracle'],
  arbiters: [checkArbiters, 'oracle'],
  appeals: [checkAppeals, 'oracle'],
  reserve: [checkReserve, 'oracle'],
  limit: [checkLimit, 'oracle'],
  commons: [checkCommons, 'oracle'],
  'hand-over': [checkHandOver],
  sales: [checkBrakes, 'covers'],
}

/** What a network still needs before a cover, a round and a complaint work, and the weaknesses of earlier contracts. A check that fails holds up no other. */
export const examineNetwork = async (network: DeployedNetwork): Promise<Finding[]> =>
  (await Promise.all([runChecks(network, checks), checkWeaknesses(network)])).flat()

/** The findings whose remedy needs a role: after the hand-over, each takes a decision of the institutions. */
export async function examineBeforeHandOver(network: DeployedNetwork): Promise<Finding[]> {
  const findings = await runChecks(network, {
    committee: [checkCommittee, 'oracle'],
    credentials: [checkAccredited, 'oracle'],
    limit: [checkLimit, 'oracle'],
  })
  return findings.filter(({ state, endsAt }) => state !== 'good' && endsAt === undefined)
}

function runChecks(network: DeployedNetwork, chosen: typeof checks): Promise<Finding[]> {
  return Promise.all(
    Object.entries(chosen)
      .filter(([, [, system]]) => !leavesOut(network.manifest, system))
      .map(([name, [check]]) =>
        withChainErrors(() => check(network)).catch((error: unknown) => notChecked(name, error)),
      ),
  )
}

export function notChecked(check: string, error: unknown): Finding {
  if (error instanceof NexusError) return unknown(check, `not checked: ${error.message}`)
  throw error
}
