import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { anchorStateOf } from '@nexus/chain/states'
import { amountText, assetAt } from '@nexus/cover/onchain/asset'
import type { SmallChainReader } from '@nexus/runtime/chain-reader'
import { readEvents } from '@nexus/runtime/events'
import type { Network } from '../contracts.ts'
import { readAnnouncements, readDecisions } from '../decisions.ts'
import { grievanceAssets, viewBond } from '../grievance/accounts.ts'
import { casesOf } from '../grievance/case-list.ts'
import { deciderOf, viewHearing } from '../grievance/hearing.ts'
import { readReplacement } from '../lost-seats.ts'
import { readMoney } from '../money.ts'
import { readEarlyPayoutAt } from './early-payout.ts'
import type { CostlyRuling, OpenDispute, Watched } from './notices.ts'

type Chain = Network & SmallChainReader

export async function readWatched(chain: Chain): Promise<Watched> {
  const open = (await readDecisions(chain)).filter(({ state }) => ['open', 'passed', 'ready'].includes(state))
  const [announcements, replacement, rulings, { timestamp }, decisions] = await Promise.all([
    readAnnouncements(chain),
    readReplacement(chain),
    chain.manifest.grievance ? readRulings(chain) : [],
    chain.client.getBlock(),
    Promise.all(open.map(async one => ({ ...one, money: await readMoney(chain, one.calls) }))),
  ])
  const now = Number(timestamp)
  return { decisions, announcements, replacement, rulings, disputes: await readDisputes(chain, now), now }
}

/** A dispute can be extended by this, once. */
const EXTENSION_SECONDS = 14 * 86_400

async function readDisputes(chain: Chain, now: number): Promise<OpenDispute[]> {
  const { client, manifest } = chain
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const all = await readEvents(client, { ...registry, eventName: 'AepDisputed', fromBlock, strict: true })
  const recent = all.filter(({ args }) => now < args.upheldAt + EXTENSION_SECONDS)
  const found = await Promise.all(
    recent.map(async ({ args: { aepId } }) => {
      const [anchor, state] = await client.readContract({ ...registry, functionName: 'anchorOf', args: [aepId] })
      if (anchorStateOf(state) !== 'disputed') return []
      const hearing = await viewHearing(chain, aepId)
      const [decidedBy, paysEarlyAt] = await Promise.all([
        deciderOf(chain, aepId, hearing),
        readEarlyPayoutAt(chain, aepId),
      ])
      return [
        { aepId, upheldAt: anchor.finalAt, decidedBy, hearing, ...(paysEarlyAt !== undefined && { paysEarlyAt }) },
      ]
    }),
  )
  return found.flat()
}

/** First rulings that cost the commons money unless somebody appeals. */
async function readRulings(chain: Chain): Promise<CostlyRuling[]> {
  const ruled = (await casesOf(chain)).filter(
    ({ standing }) => standing.state === 'appealable' && standing.ruling?.includes('% of the claim'),
  )
  if (ruled.length === 0) return []
  const token = await assetAt(chain, (await grievanceAssets(chain)).asset)
  const found = await Promise.all(
    ruled.map(async ({ standing: { caseId, claimedAssets, ruling, respondent, deadline } }) => {
      const { bondAssets } = await viewBond(chain, respondent)
      if (bondAssets >= claimedAssets) return []
      const [claimed, bonded] = [amountText(claimedAssets, token), amountText(bondAssets, token)]
      return [{ caseId, claimed, ruling: ruling ?? '', bonded, appealBy: deadline }]
    }),
  )
  return found.flat()
}
