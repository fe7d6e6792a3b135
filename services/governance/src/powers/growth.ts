/** What the hand-over would have done about contracts that a network gains after it. */
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import type { Manifest } from '@nexus/chain/manifest'
import { type Address, decodeFunctionData, isAddressEqual, toFunctionSelector } from 'viem'
import { type Call, encodeCall } from '../call.ts'
import { classTableCalls } from '../class-table.ts'
import { addConditions, readConditions, roleConditions } from '../conditions.ts'
import { type GovernedNetwork, governanceOf } from '../contracts.ts'
import { ARBITRATION, competenceAt } from '../credentials.ts'
import { contractsWithPowers, heirsIn } from '../suite.ts'
import { watchedRoles } from './handover.ts'

/** Lists the Safe's calls that give the new contracts their classes and conditions. They follow those that give the roles. */
export async function listGoverningCalls(network: GovernedNetwork, grown: Manifest): Promise<Call[]> {
  const { manifest } = network
  const { safe, actionClasses, constitution } = governanceOf(manifest)
  const known = contractsWithPowers(manifest).map(({ address }) => address)
  const added = contractsWithPowers(grown).filter(({ address }) => !known.includes(address))
  const calls = classTableCalls(actionClasses, Object.fromEntries(added.map(({ name, address }) => [name, address])))
  if (grown.rails && !manifest.rails) {
    const args = [safe, ARBITRATION, true]
    calls.push(encodeCall({ ...competenceAt(grown), label: 'appoint the Safe', functionName: 'setIssuer', args }))
  }

  const listWatched = (one: Manifest) => watchedRoles(heirsIn(one, safe, one.disputeBond))
  const present = await readConditions(network)
  const barred = present
    .filter(({ target, most }) => isAddressEqual(target, manifest.accessManager) && most === 0n)
    .flatMap(({ data }) => findBarred(data))
  const conditions = listWatched(grown)
    .filter(({ id }) => !listWatched(manifest).some(one => one.id === id))
    .flatMap(role => roleConditions(manifest.accessManager, role, [...new Set([...barred, safe])]))
    .filter(({ data, word }) => !present.some(one => one.data === data && one.word === word))
  return conditions.length > 0 ? [...calls, addConditions(constitution, conditions)] : calls
}

/** The constitution itself says who handed over: it bars them from the role ADMIN. */
function findBarred(data: Call['data']): Address[] {
  if (!data.startsWith(toFunctionSelector('getAccess(uint64,address)'))) return []
  const { functionName, args } = decodeFunctionData({ abi: accessManagerAbi, data })
  return functionName === 'getAccess' && args[0] === 0n ? [args[1]] : []
}
