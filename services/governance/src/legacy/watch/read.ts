import { amountText, assetAt } from '@nexus/actions/asset'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { anchorStateOf, isUpheldButHeld } from '@nexus/chain/states'
import { type ReadItem, readOrThrow } from '@nexus/runtime/alerts/watcher'
import type { SmallChainReader } from '@nexus/runtime/chain-reader'
import { readEvents } from '@nexus/runtime/events'
import type { Hex } from 'viem'
import type { Network } from '../../contracts.ts'
import { listAnnouncements, listDecisions } from '../../decisions.ts'
import { listCommitteeHolds } from '../../disputes/committee-holds.ts'
import { readEarlyPayoutAt } from '../../disputes/covers.ts'
import { grievanceAssets, viewBond, viewReserved } from '../../grievance/accounts.ts'
import { caseStanding } from '../../grievance/case.ts'
import { listCases } from '../../grievance/case-list.ts'
import { deciderOf, viewHearing } from '../../grievance/hearing.ts'
import { nextStep } from '../../grievance/next.ts'
import { readReplacement } from '../../lost-seats.ts'
import { readMoney } from '../../money.ts'
import { readDecisionEffects } from '../../nvm/effects.ts'
import { isRecent } from '../../watch/read-news.ts'
import type { CostlyRuling, OpenAppeal, OpenDispute, Watched, WatchedDecision } from './notices.ts'

type Chain = Network & SmallChainReader

/** Reads what institutions should know of. With a watcher's `readItem`, an item that cannot be read hides no other. */
export async function readWatched(chain: Chain, readItem: ReadItem = readOrThrow): Promise<Watched> {
  const now = Number((await chain.client.getBlock()).timestamp)
  /** Reads a list, and then its items one by one. */
  async function readEach<Id, Item>(
    kind: string,
    list: () => Promise<readonly { id: Id; read(): Promise<Item | undefined> }[]>,
  ): Promise<Item[]> {
    const items: Item[] = []
    for (const { id, read } of (await readItem(`the list of ${kind}s`, list)) ?? []) {
      const item = await readItem(`${kind} ${id}`, read)
      if (item !== undefined) items.push(item)
    }
    return items
  }
  const decisions: WatchedDecision[] = []
  for (const one of await readEach('decision', () => listDecisions(chain))) {
    if (!isRecent(one, now)) continue
    const money = await readItem(`the amounts of decision ${one.id}`, () => readMoney(chain, one.calls))
    const decision = { ...one, money: money ?? [] }
    decisions.push({ ...decision, effects: await readDecisionEffects(chain, decision) })
  }
  const complaints = await readEach('complaint', async () => {
    const cases = chain.manifest.grievance ? await listCases(chain) : []
    return cases.map(({ caseId }) => ({ id: caseId, read: () => readCostlyRuling(chain, caseId) }))
  })
  return {
    decisions,
    announcements: await readEach('announcement', () => listAnnouncements(chain)),
    replacement: (await readItem('the replacement of seats', () => readReplacement(chain))) ?? null,
    rulings: complaints.filter(one => 'appealBy' in one),
    appeals: complaints.filter(one => 'next' in one),
    disputes: await readEach('dispute', async () =>
      (await listDisputes(chain)).map(aepId => ({ id: aepId, read: () => readDispute(chain, aepId) })),
    ),
    holds: (await readItem('the holds on committees', () => listCommitteeHolds(chain, now))) ?? [],
    now,
  }
}

/** All of them: a hold can keep a dispute open beyond the time in its event. */
async function listDisputes({ client, manifest }: Chain): Promise<Hex[]> {
  const all = await readEvents(client, {
    address: manifest.registry,
    abi: evidenceRegistryAbi,
    eventName: 'AepDisputed',
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  return all.map(({ args }) => args.aepId)
}

async function readDispute(chain: Chain, aepId: Hex): Promise<OpenDispute | undefined> {
  const registry = { address: chain.manifest.registry, abi: evidenceRegistryAbi } as const
  const [anchor, state] = await chain.client.readContract({ ...registry, functionName: 'anchorOf', args: [aepId] })
  if (anchorStateOf(state) !== 'disputed' || isUpheldButHeld('disputed', anchor.flags)) return undefined
  const hearing = await viewHearing(chain, aepId)
  const [decidedBy, paysEarlyAt] = await Promise.all([
    deciderOf(chain, aepId, hearing),
    readEarlyPayoutAt(chain, aepId),
  ])
  return { aepId, upheldAt: anchor.finalAt, decidedBy, hearing, ...(paysEarlyAt !== undefined && { paysEarlyAt }) }
}

/** A first ruling that can cost the commons money, before or during its appeal. */
async function readCostlyRuling(chain: Chain, caseId: bigint): Promise<CostlyRuling | OpenAppeal | undefined> {
  const standing = await caseStanding(chain, caseId)
  const { state, ruling, respondent, claimedAssets, deadline } = standing
  if (state === 'closed' || !ruling?.includes('% of the claim')) return undefined
  const [{ bondAssets }, reserved] = await Promise.all([
    viewBond(chain, respondent),
    unlessRefused(() => viewReserved(chain, respondent)),
  ])
  // other cases can use the same bond up first
  if (bondAssets >= ('value' in reserved ? reserved.value.reservedAssets : claimedAssets)) return undefined
  if (state !== 'appealable')
    return { caseId, state, next: `${(await nextStep(chain, standing)).text} Note: ${standing.next}.` }
  const token = await assetAt(chain, (await grievanceAssets(chain)).asset)
  const [claimed, bonded] = [amountText(claimedAssets, token), amountText(bondAssets, token)]
  return { caseId, claimed, ruling, bonded, appealBy: deadline }
}
