import { brakeText, readBrake } from '@nexus/cover/onchain/brake'
import { findBrake, isBrakeEnabled } from '@nexus/governance/brake'
import type { GovernedNetwork } from '@nexus/governance/contracts'
import { type Finding, good, warning } from '@nexus/runtime/doctor/finding'

/** A contract without a brake is in the table of weaknesses. */
export async function checkBrakes(network: GovernedNetwork): Promise<Finding> {
  let count = 0
  for (const scope of ['pools', 'facilities'] as const) {
    const brake = await findBrake(network, scope)
    if (!brake) continue
    count++
    if (!(await isBrakeEnabled(network, scope, brake.address)))
      return warning(
        'sales',
        `the brake of the ${scope} lacks its roles or classes, so two seats cannot use it`,
        `run \`nexus nvm brake --enable${scope === 'pools' ? '' : ' --facilities'} --reason TEXT\``,
      )
  }
  const brake = count > 0 && (await readBrake(network, 'facilities'))
  if (brake) return warning('sales', brakeText(brake), '`nexus pool show` says why')
  return good('sales', 'no brake is on')
}
