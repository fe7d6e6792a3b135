import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { readManifest } from '@nexus/chain/manifest'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { leastQuorum } from '@nexus/kit/report'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { type Hex, keccak256, stringToHex, toHex } from 'viem'
import { testToken } from '../faucet.ts'
import { type NetworkDeps, postBonds, registrationFiles } from '../network.ts'
import type { Seats } from '../nvm.ts'
import type { LieOutcome } from '../outcome.ts'
import { until } from '../poll.ts'
import type { CoverPools } from '../pools.ts'
import { seconds, USD, withUnit } from '../scenario.ts'
import { openShell } from '../shell.ts'
import type { BoundCover } from '../teller.ts'
import { encoded, type GovernanceDeps, must } from './deps.ts'
import { decide, dispute, ruleVoid } from './dispute.ts'

const WITHIN_MS = 900_000
/** What the liars add to the index: less than the cover needs is left. */
const LIE = '-0.6'
/** After a window, gauges have so long to deliver their readings. */
const DELIVERY_SECONDS = 3 * DAY

/**
 * The worst case: a quorum of the operators lies, so that nobody can stop the false evidence. The household disputes it, the institutions
 * rule, each liar loses a bond, and the true reading pays.
 * @param reason of the household's dispute
 */
export async function lyingOperators(
  deps: GovernanceDeps & { pools: CoverPools },
  nvm: Seats,
  { cover, holder, policyId }: BoundCover,
  say: (detail: string) => void,
  reason = 'the gauges signed higher levels',
): Promise<LieOutcome> {
  const { stack, rpc, layout, clock, events, pools } = deps
  const { operatorBonds, disputeBond } = readManifest(layout.manifest) // as the hand-over left it
  if (!operatorBonds || !disputeBond) throw new Error('the manifest lacks the contracts for bonds')
  const shell = openShell(deps)
  const token = testToken(deps)
  const bonds = { address: operatorBonds, abi: evidenceBondsAbi } as const
  const anchorOfCover = (other?: Hex) =>
    until(
      async () =>
        (await events.anchors()).find(
          one => one.feedId === cover.feedId && one.from === seconds(cover.from) && one.aepId !== other,
        ),
      { what: `an anchor of ${cover.name}`, withinMs: WITHIN_MS },
    )
  const measured = ({ value }: { value: bigint }) => withUnit(unscaleDecimal(value, cover.feed.decimals), cover.unit)

  say('five of seven operators turn off their relayers, and sign a value at which the cover pays nothing')
  const liars = stack.relayers.slice(0, leastQuorum(stack.relayers.length))
  await Promise.all(liars.map(relayer => relayer.stop()))
  await clock.moveTo(seconds(cover.to) + DELIVERY_SECONDS)
  await stack.sandbox.collude(cover, LIE)
  const lie = await anchorOfCover()

  say('the household disputes it and pays a bond; the seats rule it void')
  const disputed = { aepId: lie.aepId, by: holder, disputeBond, reason }
  await dispute(deps, disputed)
  await ruleVoid(deps, nvm, disputed)

  say('a second decision says that signing it was a fault')
  const fault = `no source ever said ${measured(lie)}`
  const declare = encoded(bonds.address, {
    abi: evidenceBondsAbi,
    functionName: 'declareCulpable',
    args: [lie.aepId, keccak256(stringToHex(fault))],
  })
  await decide(deps, nvm, { why: fault, calls: [declare], aepIds: [lie.aepId] })

  say('the household accuses the five; each loses a bond')
  const before = await token.balanceOf(holder.address)
  await shell.send(holder, `operator accuse ${lie.aepId}`)
  const rewardAssets = (await token.balanceOf(holder.address)) - before
  const { lostBonds } = await rpc.client.readContract({
    ...bonds,
    functionName: 'accountOf',
    args: [lie.configVersion],
  })
  must(lostBonds === liars.length, 'the operators who lied did not all lose their bonds', { lostBonds })
  const bondAssets = await rpc.client.readContract({ ...bonds, functionName: 'bondAssets' })

  say('their committee is closed; the seats announce the next one, with new bonds')
  await Promise.all([nextCommittee(deps, nvm), ...liars.map(relayer => relayer.start())])

  say('the operators measure again; the cover pays')
  const truth = await anchorOfCover(lie.aepId)
  await clock.moveTo(truth.finalAt)
  const paid = await pools.paidTo(policyId, holder.address, WITHIN_MS)
  must(paid === cover.expectedPaid, 'the true evidence did not pay the cover in full', { paid })
  say(
    `they signed ${measured(lie)} for ${measured(truth)} and lost ${(BigInt(lostBonds) * bondAssets) / USD}; the household got its ${paid / USD}, and ${rewardAssets / USD} for accusing them`,
  )
  return {
    falseAep: lie.aepId,
    trueAep: truth.aepId,
    policyId: toHex(policyId, { size: 32 }),
    paidAssets: `${paid}`,
    slashedBonds: lostBonds,
    bondAssets: `${bondAssets}`,
    rewardAssets: `${rewardAssets}`,
  }
}

/** The same operators again: a local chain has no others. */
export async function nextCommittee(deps: NetworkDeps & Pick<GovernanceDeps, 'clock'>, nvm: Seats): Promise<void> {
  // after the decision, and the notice that the registry demands
  const activeFrom = (await deps.clock.nowSeconds()) + 7 * DAY
  await postBonds(deps, activeFrom)
  const calls = await openShell(deps).calls(`operator committee ${registrationFiles(deps.layout)}`, {
    'active-from': formatUtcSeconds(activeFrom),
  })
  await decide(deps, nvm, { why: 'the last committee lied', calls, aepIds: [] })
  await deps.clock.moveTo(activeFrom)
}
