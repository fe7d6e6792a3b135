import { unlessRefused } from '@nexus/actions/unless-refused'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { actionClassesAbi } from '@nexus/chain/abi/ActionClasses'
import type { Manifest } from '@nexus/chain/manifest'
import { type Address, encodeFunctionData, type Hex, isAddressEqual, type PublicClient } from 'viem'
import { toFunctionSelector } from 'viem/utils'
import { type Call, type ClassEntry, classNames, classTable, classTableCalls } from './class-table.ts'
import { governanceOf } from './contracts.ts'
import { holdersOf } from './powers/powers.ts'
import { type Role, roleId, roles } from './powers/roles.ts'

const everyRole: readonly Role[] = roles

/**
 * The calls of the decision by which a network of an earlier version chooses hearings. They leave the roles and classes that a new
 * network has after its hand-over.
 */
export async function hearingsCalls(client: PublicClient, manifest: Manifest, hearings: Address): Promise<Call[]> {
  const { safe, actionClasses } = governanceOf(manifest)
  const abi = accessManagerAbi
  const [adjudicator, ruling] = [roleId('ADJUDICATOR'), roleId('RULING')]
  const holders = await holdersOf(client, manifest.accessManager, BigInt(manifest.deployedAtBlock))
  const signatures = everyRole.flatMap(({ functions }) => functions.EvidenceHearings ?? [])
  const selectors = signatures.map(signature => toFunctionSelector(`function ${signature}`))
  const needed = everyRole.filter(({ alsoHeldBy }) => alsoHeldBy?.includes('EvidenceHearings'))
  const others = (holders.get(adjudicator) ?? []).filter(holder => !isAddressEqual(holder, hearings))
  const onRoles: Hex[] = [
    encodeFunctionData({ abi, functionName: 'setTargetFunctionRole', args: [hearings, selectors, ruling] }),
    encodeFunctionData({ abi, functionName: 'grantRole', args: [ruling, safe, 0] }),
    ...needed.map(({ id }) => encodeFunctionData({ abi, functionName: 'grantRole', args: [id, hearings, 0] })),
    ...others.map(holder => encodeFunctionData({ abi, functionName: 'revokeRole', args: [adjudicator, holder] })),
  ]
  const entries = (await knowsRulings(client, manifest, hearings)) ? classTable : classTable.map(withoutRulings)
  return [
    ...onRoles.map(data => ({ to: manifest.accessManager, value: 0n, data })),
    ...classTableCalls(actionClasses, { EvidenceHearings: hearings }, entries),
  ]
}

/** The NVM of the first release has no class for rulings. */
async function knowsRulings(client: PublicClient, manifest: Manifest, target: Address): Promise<boolean> {
  const { safe, actionClasses } = governanceOf(manifest)
  const tried = await unlessRefused(() =>
    client.simulateContract({
      account: safe,
      address: actionClasses,
      abi: actionClassesAbi,
      functionName: 'setClasses',
      args: [target, [], classNames.indexOf('ruling')],
    }),
  )
  return 'value' in tried
}

function withoutRulings(entry: ClassEntry): ClassEntry {
  const { ruling = [], ratification = [], ...others } = entry.functions ?? {}
  return { ...entry, functions: { ...others, ratification: [...ratification, ...ruling] } }
}
