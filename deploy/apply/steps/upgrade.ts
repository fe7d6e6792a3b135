/** Deploys the next generation of contracts, and asks for its roles. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { generationOf } from '@nexus/chain/generations'
import { manifestSchema } from '@nexus/chain/manifest'
import { hasSystem } from '@nexus/chain/systems'
import { encodeCall } from '@nexus/governance/call'
import { listActivationCalls, listAdded } from '@nexus/governance/powers/successors'
import { type Address, encodeFunctionData, type PublicClient, size } from 'viem'
import { contractsThere } from '../../network/carry-out.ts'
import type { PlannedContract } from '../../network/plan.ts'
import { examineWeaknesses } from '../../network/weaknesses.ts'
import { listOutdated, outdatedText } from '../../upgrade/outdated.ts'
import { NOBODY } from '../deliver.ts'
import { toJson } from '../folder.ts'
import { listCosts } from '../generations/costs.ts'
import { deriveFile } from '../generations/file.ts'
import { manifestNameOf } from '../generations/folder.ts'
import { deployPlan, type Item, planDecision, planFile, type Step, wait, warning } from '../step.ts'
import { listWorlds, type World } from '../world.ts'

/** Code costs 200 a byte to store, and at most 40 to send. */
const GAS_PER_BYTE = 240n
export const GAS_PER_CALL = 100_000n

export const estimateDeployment = (contracts: readonly PlannedContract[]): bigint =>
  contracts.reduce((sum, { data }) => sum + GAS_PER_CALL + GAS_PER_BYTE * BigInt(size(data)), 0n)

export const planSuccessorContracts: Step = async world => {
  const { successor, folder, file, fileName } = world
  if (!successor) return []
  const client = world.client as PublicClient // it only reads
  const { plan, manifest } = successor
  const generation = generationOf(manifest)
  const costs = await listCosts(world, deriveFile(file, fileName, generation), generation)
  const there = await contractsThere(client, plan)
  const missing = plan.contracts.filter(({ address }) => !there.has(address))
  const deployment: Item = {
    kind: 'change',
    text: `deploy generation ${generation}, which has no power yet: ${missing.map(one => one.artifact).join(', ')}`,
    gas: estimateDeployment(missing),
    run: admin => deployPlan(admin, plan),
  }
  const name = manifestNameOf(generation)
  const record = folder.has(name) ? [] : planFile(folder, name, toJson(manifestSchema.parse(manifest)))
  return [...(missing.length > 0 ? [deployment] : record), ...costs]
}

export const planActivation: Step = async world => {
  const { successor } = world
  if (!successor) return [...planDecision(world, 'upgrade'), ...listAwaited(world)]
  const { manifest } = successor
  const generation = generationOf(manifest)
  // An apply without a key has deployed nothing.
  if (world.sender === NOBODY && !world.folder.has(manifestNameOf(generation))) return []
  const calls = listActivationCalls(manifest)
  const items = planDecision(world, 'upgrade', {
    text: `give generation ${generation} its roles`,
    subject: [...listAdded(manifest).values()].join(' '),
    gas: GAS_PER_CALL * BigInt(calls.length),
    createCalls: async () => (manifest.governance ? calls : [asOneCall(manifest.accessManager, calls)]),
  })
  if (!manifest.governance) return items
  const check = `seats add --manifest ${manifestNameOf(generation)} to see the new contracts by name, and to check their code with \`nexus deploy verify\``
  return [...items, wait(check), wait('apply again once that is executed: the new committee is a second decision')]
}

/** A kill must not leave new contracts with half of their roles. */
export function asOneCall(address: Address, calls: readonly PlannedCall[]): PlannedCall {
  const abi = accessManagerAbi
  const steps = calls
    .map(encodeCall)
    .map(({ to, data }) =>
      to === address ? data : encodeFunctionData({ abi, functionName: 'execute', args: [to, data] }),
    )
  return { label: 'give the roles', address, abi, functionName: 'multicall', args: [steps] }
}

const listAwaited = (world: World): Item[] =>
  listWorlds(world).flatMap(({ awaitedCards = [], manifest }) =>
    awaitedCards.map(card =>
      wait(
        `the committee of generation ${generationOf(manifest)} waits for ${card}: its partner runs \`nexus node join\` again, with another --url and --public-url`,
      ),
    ),
  )

/** What the newest contracts risk, and whether an upgrade would mend it. */
export const planWeaknesses: Step = async world => {
  if (world.contracts) return []
  // A rail factory gets its successor without an upgrade, once the network opens rails.
  const isMendedAlone = world.railSuccessor !== undefined || !hasSystem(world.manifest, 'rails')
  const outdated = (await listOutdated(world)).filter(
    ({ name, isReplaced }) => name !== 'RailFactory' || isReplaced || !isMendedAlone,
  )
  const found = (await examineWeaknesses(world)).filter(({ verdict }) => verdict !== 'absent')
  for (const one of found) if (one.verdict === 'unread') throw one.error
  const { replaced, staying } = Object.groupBy(outdated, one => (one.isReplaced ? 'replaced' : 'staying'))
  const remedy = !hasSystem(world.manifest, 'oracle')
    ? '. Only a network with the oracle can be upgraded, so newer ones need a new network'
    : `. To replace them, add "generations": { "${generationOf(world.manifest) + 1}": {} } (docs/how-to/brake.md)`
  const advice = world.successor ? '' : remedy
  const texts = [
    replaced && `these contracts are not today's: ${replaced.map(outdatedText).join(', ')}${advice}`,
    staying &&
      `these contracts are not today's, and stay through an upgrade with all that they hold: ${staying.map(outdatedText).join(', ')}`,
    ...found.map(({ contract, risk }) => `${contract}: ${risk}`),
    found.length > 0 && '`nexus doctor` says what to do about each risk meanwhile',
    world.successor && !replaced && 'the successors have the same code as the contracts that they replace',
  ]
  return texts.flatMap(text => (text ? warning(text) : []))
}
