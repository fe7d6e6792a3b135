/** Deploys the successor of an earlier release's rail factory, asks for its role, and writes it into the manifest. */

import { readManifest, writeManifest } from '@nexus/chain/manifest'
import { classTableCalls } from '@nexus/governance/class-table'
import type { PublicClient } from 'viem'
import { planRemoval } from '../../engine/files.ts'
import { contractsThere, isComplete } from '../../network/carry-out.ts'
import { NOBODY } from '../deliver.ts'
import { names, toJson } from '../folder.ts'
import { type AnyCall, deployPlan, planDecision, planFile, type Step, wait, warning } from '../step.ts'
import { asOneCall, estimateDeployment, GAS_PER_CALL } from './upgrade.ts'

const TOPIC = 'rails'
/** The seats read the decision with it. */
const PROPOSED_MANIFEST = `decisions/${TOPIC}.manifest.json`

export const planRailFactory: Step = async ({ client, railSuccessor }) => {
  if (railSuccessor?.state !== 'pending') return []
  const { plan } = railSuccessor
  const there = await contractsThere(client as PublicClient, plan) // it only reads
  const missing = plan.contracts.filter(({ address }) => !there.has(address))
  if (missing.length === 0) return []
  const text = "deploy a second rail factory with today's governor, which has no power yet"
  return [{ kind: 'change', text, gas: estimateDeployment(missing), run: admin => deployPlan(admin, plan) }]
}

export const planRailFactoryRole: Step = async world => {
  const { client, railSuccessor, folder, manifest } = world
  const removals = [...planDecision(world, TOPIC), ...planRemoval(folder, PROPOSED_MANIFEST)]
  if (!railSuccessor) return removals
  const { plan, factory, calls, state } = railSuccessor
  if (state === 'blocked')
    return [
      ...removals,
      warning(
        `the rail factory ${manifest.rails?.factory} is closed, and ${names.manifest} names no successor. If it has one, copy that file from the site's ${names.published}/`,
      ),
    ]
  // An apply without a key has deployed nothing.
  if (world.sender === NOBODY && !(await isComplete(client as PublicClient, plan))) return [] // it only reads
  const { governance, accessManager } = manifest
  const classes = governance ? classTableCalls(governance.actionClasses, { RailFactory: factory }) : []
  const all: AnyCall[] = governance
    ? [...calls, ...classes.map(call => ({ ...call, label: 'set classes' }))]
    : [asOneCall(accessManager, calls)]
  const items = planDecision(world, TOPIC, {
    text: 'open new rails with the second rail factory, and close the first',
    subject: factory,
    gas: GAS_PER_CALL * BigInt(calls.length),
    createCalls: async () => all,
  })
  if (!governance) return items
  return [
    ...items,
    wait(
      `seats add --manifest ${PROPOSED_MANIFEST} to see the new rail factory by name, and to check its code with \`nexus deploy verify\`. Apply again once the decision is executed`,
    ),
  ]
}

/** It copies the network's manifest, so it follows each step that changes that. */
export const planProposedManifest: Step = async ({ client, railSuccessor, folder, manifest, sender }) => {
  if (railSuccessor?.state !== 'pending' || !manifest.governance) return []
  if (sender === NOBODY && !(await isComplete(client as PublicClient, railSuccessor.plan))) return [] // it only reads
  return planFile(folder, PROPOSED_MANIFEST, toJson(railSuccessor.manifest))
}

export const planRailFactoryManifest: Step = async ({ contracts, folder, manifest }) => {
  if (contracts || !manifest.rails?.earlierFactories) return []
  const file = folder.at(names.manifest)
  if (readManifest(file).rails?.factory === manifest.rails.factory) return []
  const text = `write the second rail factory into ${names.manifest}`
  return [{ kind: 'change', text, run: async () => writeManifest(file, manifest) }]
}
