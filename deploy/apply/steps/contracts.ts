import { durationText } from '@nexus/kit/time'
import { listFixed } from '../deployment.ts'
import { names } from '../folder.ts'
import { type Item, type Step, warning } from '../step.ts'

export const planDeployment: Step = async world => {
  const { file, folder, contracts, asset, tokenWarning, bondAssets } = world
  const { own, keeper } = world.generations?.[0] ?? world
  async function record() {
    folder.lock.fixed = { ...listFixed(file), admin: world.deployer }
    // A lost lock file is written again from the keys that are here.
    for (const { name, registration } of own) if (registration) folder.lock.keys[name] = registration.operator
    if (keeper) folder.lock.keys[names.keeper] = keeper
    await folder.saveLock()
  }
  if (!contracts) return folder.lock.fixed ? [] : [{ kind: 'change', text: `write ${names.lock}`, run: record }]
  const { rules } = file
  const permanent = [
    `the token of bonds: ${asset.symbol} ${file.token === 'test token' ? '(anyone can mint it)' : asset.address}`,
    `the challenge window: ${durationText(rules.challengeWindow)} between evidence and its payout`,
    `each operator's bond: ${rules.operatorBond}, of which an accuser gets ${rules.accuserReward}`,
    `the draws of arbiters: ${rules.draws === 'time' ? 'by time, from the random beacon drand' : `by blocks, each counted as ${durationText(rules.blockTime)}`}`,
  ]
  const missing = contracts.plan.contracts.length - contracts.there.size
  return [
    {
      kind: 'change',
      text:
        missing > 0
          ? `deploy ${missing} ${missing === 1 ? 'contract' : 'contracts'}`
          : 'finish setting up the deployed contracts',
      async run({ account, say }) {
        await record()
        await contracts.execute(account, say)
      },
    },
    ...permanent.map((text): Item => ({ kind: 'permanent', text })),
    ...(tokenWarning ? [warning(tokenWarning)] : []),
    ...(bondAssets === 0n
      ? [warning('without bonds, nothing compensates for false evidence, however the network grows')]
      : []),
  ]
}
