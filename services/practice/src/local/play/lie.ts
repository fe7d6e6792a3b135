/** A quorum of operators lies about a dry season. The demo plays the liars and the voters; the keeper takes the bonds. */
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { type AnchorState, anchorStateOf } from '@nexus/chain/states'
import { describeCover } from '@nexus/cover/onchain/pools/describe-cover'
import { leastQuorum } from '@nexus/kit/report'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Hex, keccak256, stringToHex } from 'viem'
import { chainEvents } from '../events.ts'
import { testToken } from '../faucet.ts'
import { encoded, HOUR } from '../governance/deps.ts'
import { decide } from '../governance/dispute.ts'
import { BOND } from '../governance/hand-over.ts'
import { nextCommittee } from '../governance/lying-operators.ts'
import { institutions } from '../institutions.ts'
import type { Seats } from '../nvm.ts'
import { extras } from './cast.ts'
import { type MoveDeps, waitForReading } from './pass-season.ts'
import { type PlayDeps, readSeason, updateSeason, waitFor } from './season.ts'

/** Millimetres that the liars add, so that no cover pays. */
const LIE = '200'
const REASON = 'The gauge recorded far less rain'

const liarsOf = ({ stack: { relayers } }: MoveDeps) => relayers.slice(0, leastQuorum(relayers.length))

export async function evidenceState({ client, manifest }: PlayDeps, aepId: Hex): Promise<AnchorState> {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  return anchorStateOf(await client.readContract({ ...registry, functionName: 'stateOf', args: [aepId] }))
}

/** The liars turn off their honest relayers before the window ends at `at`, and sign their own value. */
export async function signFalseReading(deps: MoveDeps, at: number): Promise<void> {
  const { layout, clock, stack } = deps
  const { coverId } = readSeason(layout)
  const { untrusted, feedId, windowStartsAt, windowEndsAt } = await describeCover(deps, coverId)
  if (!untrusted) throw new Error(`the feed of the cover ${coverId} is unreadable`)
  await Promise.all(liarsOf(deps).map(relayer => relayer.stop()))
  await clock.moveTo(at)
  const dayOf = (time: number) => formatUtcSeconds(time).slice(0, 10)
  const season = { name: 'the season', feed: untrusted.feed, from: dayOf(windowStartsAt), to: dayOf(windowEndsAt) }
  await stack.sandbox.collude(season, LIE)
  const anchors = await chainEvents(deps.rpc, deps.manifest).anchors()
  await updateSeason(layout, { falseAep: anchors.findLast(anchor => anchor.feedId === feedId)?.aepId })
}

export async function disputeFalseReading(deps: MoveDeps, aepId: Hex): Promise<void> {
  deps.show('disputing')
  await testToken(deps).mint(extras.COOPERATIVE.address, BOND)
  await deps.shell.send(extras.COOPERATIVE, `dispute open ${aepId}`, { reason: REASON })
}

/** The institutions void the evidence, blame its signers and appoint a new committee. A repeat skips what the chain already has. */
export async function ruleOnFalseReading(deps: MoveDeps, aepId: Hex): Promise<void> {
  const { layout, client, manifest, clock, shell, show } = deps
  const anchor = (await chainEvents(deps.rpc, manifest).anchors()).find(one => one.aepId === aepId)
  if (!manifest.operatorBonds || !anchor) throw new Error(`no bonded operator signed ${aepId}`)
  const bonds = { address: manifest.operatorBonds, abi: evidenceBondsAbi } as const
  const nvm = institutions(deps)
  const liars = liarsOf(deps)

  show('ruling')
  await Promise.all(liars.map(relayer => relayer.stop())) // `--resume` starts them
  if ((await evidenceState(deps, aepId)) === 'disputed') {
    const calls = await shell.calls(`dispute rule ${aepId}`, { void: true, reason: REASON, 'as-calls': true })
    await decide(deps, nvm, { why: REASON, calls, aepIds: [aepId] })
  }
  if (!(await client.readContract({ ...bonds, functionName: 'isCulpable', args: [aepId] }))) {
    const why = `The signers added ${LIE} mm that never fell`
    const args = [aepId, keccak256(stringToHex(why))]
    const calls = [encoded(bonds.address, { abi: evidenceBondsAbi, functionName: 'declareCulpable', args })]
    const execute: Seats['execute'] = async decision => {
      await updateSeason(layout, { slashingId: decision.id })
      return nvm.execute(decision)
    }
    await decide(deps, { ...nvm, execute }, { why, calls, aepIds: [aepId] })
  }

  show('slashing')
  await clock.moveBy(2 * HOUR) // the keeper leaves the first hour to whoever was harmed
  await waitFor('the keeper to accuse the liars', async () => {
    const account = await client.readContract({ ...bonds, functionName: 'accountOf', args: [anchor.configVersion] })
    return account.lostBonds >= liars.length
  })
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  if ((await client.readContract({ ...registry, functionName: 'currentConfigVersion' })) <= anchor.configVersion)
    await nextCommittee(deps, nvm)

  show('measuring')
  await Promise.all(liars.map(relayer => relayer.start()))
  await waitForReading(deps, readSeason(layout).coverId)
  await updateSeason(layout, { falseAep: undefined })
}
