import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Hex } from '@nexus/kit/canonical'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Cost, call, checkFunds } from '@nexus/runtime/doctor/chain'
import type { Probe } from '@nexus/runtime/doctor/endpoint'
import { bad, type Finding, good } from '@nexus/runtime/doctor/finding'
import { decodeFunctionResult, encodeFunctionData } from 'viem'

const abi = evidenceRegistryAbi

/** Whether the committee in force names the operator, or an announced one. @returns its members too, lower case */
export async function checkMembership(
  endpoint: Probe,
  registry: Hex,
  version: number,
  operator: Hex,
  joinsAfter?: number,
): Promise<{ finding: Finding; members: Hex[] }> {
  const committeeOf = async (number: number) => {
    const functionName = 'configuration'
    const data = await call(endpoint, registry, encodeFunctionData({ abi, functionName, args: [number] }))
    const [operators, , activeFrom] = decodeFunctionResult({ abi, functionName, data })
    return { operators: operators.map(one => one.toLowerCase() as Hex), activeFrom }
  }
  const members = version === 0 ? [] : (await committeeOf(version)).operators
  if (members.includes(operator))
    return { finding: good('committee', `committee ${version} names ${operator}`), members }
  const next = await committeeOf(version + 1).catch(() => undefined) // reverts where none is announced
  if (next?.operators.includes(operator))
    return {
      finding: good(
        'committee',
        `committee ${version + 1} names ${operator} from ${formatUtcSeconds(next.activeFrom)}`,
      ),
      members: next.operators,
    }
  if (version === joinsAfter)
    return { finding: good('committee', `${operator} waits for the announcement of its committee`), members }
  const found = version === 0 ? 'the registry has no committee yet' : `committee ${version} does not name ${operator}`
  const remedy = 'Send operator.json to the committee, or check that this is the key it registered.'
  return { finding: bad('committee', found, remedy), members }
}

/** The first anchor of a window by seven operators, as docs/reference/gas.md has it: a report and five signatures. */
export const ANCHOR: Cost = { gas: 110_000n, dataBytes: 700, what: 'anchors' }

export const checkBalance = (endpoint: Probe, operator: Hex, chainId?: number): Promise<Finding> =>
  checkFunds(endpoint, operator, ANCHOR, chainId)
