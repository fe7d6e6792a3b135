import { leavesOut } from '@nexus/chain/systems'
import { type Finding, good, unknown, warning } from '@nexus/runtime/doctor/finding'
import type { DeployedNetwork } from '../network/network.ts'
import { type Examined, examineWeaknesses } from '../network/weaknesses.ts'

/** These checks also have a line when all is well. */
const SOUND = {
  registry: ['oracle', 'one dispute holds all copies of a lie, and a proof voids the open packs of its committee'],
  pools: ['covers', 'only one value counts for each window'],
} as const

function toFindings(one: Examined): Finding[] {
  const { id, contract, risk, today } = one
  if (one.verdict === 'unread') return [unknown(id, `not checked: ${one.error.message}`)]
  if (one.verdict === 'absent') return []
  if (one.verdict === 'present') return [warning(id, risk, today)]
  const doubt = `the code of ${contract}, or of a contract that it relies on, is of no release. It may have this weakness`
  return [warning(id, `${doubt}: ${risk}`, `run \`nexus deploy verify\`. Meanwhile, ${today}`)]
}

/** One finding for each weakness of a contract of an earlier release. */
export async function checkWeaknesses(network: DeployedNetwork): Promise<Finding[]> {
  const found = (await examineWeaknesses(network)).flatMap(toFindings)
  const byCheck = new Map(found.map(finding => [finding.check, finding]))
  const sound = Object.entries(SOUND).filter(
    ([check, [system]]) => !byCheck.has(check) && !leavesOut(network.manifest, system),
  )
  return [
    ...sound.map(([check, [, text]]) => good(check, text)),
    ...byCheck.values(),
    ...(found.length === 0 ? [good('contracts', 'none has a known weakness of an earlier release')] : []),
  ]
}
