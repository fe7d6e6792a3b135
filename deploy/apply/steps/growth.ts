/** Deploys the contracts of added systems, asks for their roles, and writes them into the manifest. */
import { amountText, parseStoredAmount } from '@nexus/actions/asset'
import { readManifest, writeManifest } from '@nexus/chain/manifest'
import { listSystems } from '@nexus/chain/systems'
import type { Call } from '@nexus/governance/call'
import { canonicalBytes, sha256Hex } from '@nexus/kit/canonical'
import { getAddress, type PublicClient, parseEther } from 'viem'
import { planRemoval } from '../../engine/files.ts'
import { contractsThere, isComplete } from '../../network/carry-out.ts'
import { examinePlan } from '../../network/contracts.ts'
import { listGrowthCalls } from '../../network/growth.ts'
import { etherText } from '../../network/requirements.ts'
import { settingsOf } from '../../network/settings.ts'
import { NOBODY } from '../deliver.ts'
import { listChanged, requireFitChain } from '../deployment.ts'
import { names, toJson } from '../folder.ts'
import type { PendingGrowth } from '../growth.ts'
import { countDisputeBonds } from '../schema.ts'
import { deployPlan, type Item, planDecision, planFile, type Step, wait, warning } from '../step.ts'
import { toParameters } from '../systems.ts'
import type { World } from '../world.ts'
import { encodeFirstAnnouncement } from './announcement.ts'
import { checkPayers, listUnbonded, planPosts, readWantedCommittee } from './committee.ts'
import { describeOracleRules } from './contracts.ts'

const TOPIC = 'growth'
/** The seats read the decision with it. */
const PROPOSED_MANIFEST = `decisions/${TOPIC}.manifest.json`
const GAS_PER_CALL = 100_000n

const nameAdded = ({ added }: PendingGrowth): string => added.map(one => `"${one}"`).join(' and ')

export const planGrowthContracts: Step = async world => {
  const { growth, folder, file } = world
  if (!growth) return []
  const client = world.client as PublicClient // it only reads
  const { plan, manifest } = growth
  async function record() {
    folder.lock.fixed = { ...folder.lock.fixed, rules: file.rules }
    folder.lock.growth = manifest
    if (world.manifest.governance && manifest.operatorBonds && !world.manifest.operatorBonds) {
      const bonds = [...(folder.lock.proposedBonds ?? []), manifest.operatorBonds]
      folder.lock.proposedBonds = [...new Set(bonds.map(one => getAddress(one)))]
    }
    await folder.saveLock()
  }
  const notes = growth.added.includes('oracle') ? describeOracleRules(world) : []
  if (await isComplete(client, plan)) {
    const isRecorded =
      toJson(folder.lock.growth ?? null) === toJson(manifest) && listChanged(world, manifest).length === 0
    return isRecorded ? notes : [{ kind: 'change', text: `write ${names.lock}`, run: record }, ...notes]
  }
  const there = await contractsThere(client, plan)
  const missing = plan.contracts.filter(({ address }) => !there.has(address)).map(({ name }) => name)
  const deployment: Item = {
    kind: 'change',
    text: `deploy ${missing.length} ${missing.length === 1 ? 'contract' : 'contracts'} for ${nameAdded(growth)}`,
    gas: await rehearseGrowth(world, growth, missing),
    isGasMeasured: true,
    async run(admin) {
      await deployPlan(admin, plan)
      await record()
    },
  }
  return [deployment, ...notes]
}

/** Rehearses a new network with the same rules, and checks the chain. @returns the gas of the named contracts */
async function rehearseGrowth({ client, deployer, asset }: World, growth: PendingGrowth, missing: readonly string[]) {
  const { plan: whole, draws } = settingsOf(toParameters(growth.file), deployer, asset)
  const service = growth.plan.contracts.filter(({ name }) => !whole.contracts.some(one => one.name === name))
  const plan = { ...whole, contracts: [...whole.contracts, ...service] }
  const there = new Set(plan.contracts.filter(({ name }) => !missing.includes(name)).map(({ address }) => address))
  const checked = { deployer, plan, there, draws: growth.added.includes('oracle') ? draws : undefined }
  const { findings, cost } = await examinePlan(client, checked, asset)
  requireFitChain(findings)
  return cost.gas
}

function planCalls(world: World, text: string, calls: readonly Call[]): Item[] {
  return planDecision(world, TOPIC, {
    text,
    subject: sha256Hex(canonicalBytes(calls.map(({ to, data }) => [to, data]))),
    gas: GAS_PER_CALL * BigInt(world.growth?.calls.length ?? 0),
    createCalls: async () => calls.map(call => ({ ...call, label: 'give the roles' })),
  })
}

const isDeployed = ({ client }: World, { plan }: PendingGrowth) => isComplete(client as PublicClient, plan) // it only reads

/** An apply without a key has deployed nothing. */
const awaitsKey = async (world: World, growth: PendingGrowth) =>
  world.sender === NOBODY && !(await isDeployed(world, growth))

/** Before the hand-over, the admin gives the roles. */
export const planGrowthRoles: Step = async world => {
  const { growth, manifest } = world
  if (!growth || manifest.governance || (await awaitsKey(world, growth))) return []
  const { notes, ...cost } = foreseeOperators(world, growth)
  const items = planCalls(world, `add ${nameAdded(growth)} to the network`, await listGrowthCalls(world, growth))
  return [...items.map(item => ('from' in item ? { ...item, ...cost } : item)), ...notes]
}

async function readFirstCommittee(proposed: World, growth: PendingGrowth) {
  const wanted = (await isDeployed(proposed, growth)) ? await readWantedCommittee(proposed) : undefined
  return { wanted, unbonded: await listUnbonded(proposed, wanted), ...(await checkPayers(proposed, wanted)) }
}

/** The bonds come before the vote, because the announcement fails without them, and so would the seats' simulation of it. */
export const planGrowthBonds: Step = async ({ growth, proposed }) => {
  if (!growth || !proposed) return []
  const { wanted, unbonded, refusals } = await readFirstCommittee(proposed, growth)
  if (refusals.length > 0) return refusals
  if (!proposed.hasNode && proposed.own.some(one => !one.registration))
    return [wait("the first committee needs keys: apply on the node's machine first")]
  if (unbonded.length === 0) return []
  const risk = warning(
    'the bonds are posted before the seats vote. If they refuse, or you change the rules or the operators, these bonds stay locked for 30 days',
  )
  return [...planPosts(proposed, wanted, unbonded), risk]
}

/** After the hand-over, one decision gives the roles and announces the first committee. */
export const planGrowthDecision: Step = async world => {
  const { growth, proposed, folder, manifest } = world
  const removals = [...planDecision(world, TOPIC), ...planRemoval(folder, PROPOSED_MANIFEST)]
  if (!growth) return removals
  if (!manifest.governance || (await awaitsKey(world, growth))) return []
  const committee = proposed ? `, with a first committee of ${proposed.own.length} operators` : ''
  const text = `add ${nameAdded(growth)} to the network${committee}`
  const notes = [...foreseeOperators(world, growth).notes, ...listLaterDecisions(world, growth)]
  const calls = await listGrowthCalls(world, growth)
  if (proposed) {
    const { wanted, unbonded, refusals } = await readFirstCommittee(proposed, growth)
    if (!wanted || unbonded.length > 0 || refusals.length > 0)
      return [...removals, wait(`once the operators have keys and bonds, the seats decide to ${text}`), ...notes]
    calls.push(encodeFirstAnnouncement(proposed, wanted.args))
  }
  return [
    ...planFile(folder, PROPOSED_MANIFEST, toJson(growth.manifest)),
    ...planCalls(world, text, calls),
    wait(
      `seats add --manifest ${PROPOSED_MANIFEST} to see the new contracts by name, and to check their code with \`nexus deploy verify\`. Apply again once the decision is executed`,
    ),
    ...notes,
  ]
}

function listLaterDecisions({ proposed }: World, { added, file }: PendingGrowth): Item[] {
  if (!added.includes('oracle')) return []
  const texts = (['arbiterIssuers', 'arbiters'] as const)
    .filter(field => file[field])
    .map(field => `the seats appoint the "${field}" afterwards, by a decision of its own`)
  if (!proposed)
    texts.push('the first committee is a second decision, because partners can join only once the site has the oracle')
  return texts.map(wait)
}

/** The same apply can go on to bond and fund the operators, so its plan counts that money before their steps can. */
function foreseeOperators({ asset, bondAssets, disputeAssets, proposed }: World, { added, file }: PendingGrowth) {
  if (!added.includes('oracle')) return { notes: [] }
  const count = BigInt(file.operators.filter(one => 'name' in one || one.sponsored).length)
  const { gas = file.funding.gas, ...totals } = file.payments?.funding ?? { gas: '0' }
  const bridgeAssets = Object.values(totals).reduce(
    (sum, total) => sum + (total ? parseStoredAmount(total, asset) : 0n),
    0n,
  )
  const assets = count * ((proposed ? 0n : bondAssets) + disputeAssets * BigInt(countDisputeBonds(file))) + bridgeAssets
  const desks = file.payments?.premiums ? 1n : 0n
  const wei = (count + desks) * parseEther(file.funding.gas) + parseEther(gas)
  const text = `once the oracle has its roles, apply sets up its services on the node's machine${proposed ? '' : ', and has the committee announced'}. The admin pays ${amountText(assets, asset)} for their ${proposed ? 'funds' : 'bonds and funds'}, and ${etherText(wei, file.chain.id)} for their gas`
  return { assets, wei, notes: [wait(text)] }
}

export const planGrownManifest: Step = async ({ contracts, folder, file, manifest }) => {
  if (contracts) return []
  const before = listSystems(readManifest(folder.at(names.manifest)))
  const added = listSystems(manifest).filter(one => !before.includes(one))
  if (added.length === 0) return []
  async function run() {
    // The rules are fixed before the manifest counts on them, and the record goes last.
    Object.assign(folder.lock, { fixed: { ...folder.lock.fixed, rules: file.rules }, hasGrown: true })
    await folder.saveLock()
    writeManifest(folder.at(names.manifest), manifest)
    delete folder.lock.growth
    await folder.saveLock()
  }
  return [{ kind: 'change', text: `write "${added.join('" and "')}" into ${names.manifest}`, run }]
}
