import { proofOf, rootOf, sumTree } from '@nexus/cover/terms/distribution/sum-tree'
import { DAY } from '@nexus/kit/time'
import { hash, usd } from '../abis.ts'
import type { Stage } from '../stage.ts'

/** Three households share two payments by a list. The second comes after the list's time, and one household claims neither. */
export async function households(stage: Stage) {
  const { manifest, keeper, token } = stage
  const factory = stage.at('DistributionFactory', manifest.distributions)
  const entries = [1n, 2n, 3n].map(weight => ({
    account: stage.cast(`household${weight}`, { is: weight === 3n ? [] : ['payee'] }),
    weight,
    salt: hash(`salt of ${weight}`),
  }))
  const tree = sumTree(entries)
  const terms = {
    asset: token.address,
    root: BigInt(rootOf(tree)),
    depth: tree.depth,
    claimsEndAt: stage.now() + 200 * DAY,
  }
  await factory.write(keeper, 'open', terms)
  const list = stage.at('Distribution', await factory.read('addressOf', terms))
  const claim = [0, entries.slice(0, 2), proofOf(tree, 0, 2).map(BigInt)]
  stage.serve(list.call('claim', ...claim))
  await stage.begin()

  for (const paidAt of [stage.now(), terms.claimsEndAt + DAY]) {
    await stage.goTo(paidAt)
    await token.write(keeper, 'transfer', await list.read('holder'), usd(600))
    await list.write(keeper, 'collect')
    await stage.wait(10)
    await list.write(keeper, 'claim', ...claim)
  }
  await list.write(keeper, 'sendRest', token.address)
  return ['stranger', 'household1']
}
