import { readFileSync } from 'node:fs'
import { amountText, parseAmount } from '@nexus/actions/asset'
import { planChecked } from '@nexus/actions/check-again'
import { requireNoToken } from '@nexus/actions/payee'
import { checkSale } from '@nexus/cover/sale/check-sale'
import { findingSummary, findRefusal, RULES, requireNoRefusal } from '@nexus/cover/sale/findings'
import { managerAbi, redeemArgs } from '@nexus/governance/agents/delegation'
import { manager } from '@nexus/governance/agents/enforcers'
import { addEpisode, type Episode, nextHash } from '@nexus/governance/agents/episodes'
import { citing, delegationFor, type SignedMandate } from '@nexus/governance/agents/mandate'
import { purseOf } from '@nexus/governance/agents/purse'
import { readPremiumAndAllowance } from '@nexus/governance/agents/read-purse'
import { buyCall } from '@nexus/governance/agents/rights'
import { describeSellerBond, sellerBondText } from '@nexus/governance/grievance/bond-for-buyers'
import { sha256Hex } from '@nexus/kit/canonical'
import { inputError, NexusError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import { followedBy } from '../shared/follow-up.ts'
import { rows } from '../shared/output.ts'
import { parseAddress } from '../shared/suite.ts'
import { type Deps, type Plan, type PlannedCall, simulate } from '../shared/write.ts'
import { episodesOf, insuredBy, readSigned } from './shared.ts'

export interface Wish {
  cover: Hex
  amount: string
  holder: string
  reason: string
  model?: string | undefined
  /** SHA-256 of what the agent looked at. */
  seen: readonly Hex[]
}

const now = () => new Date().toISOString()

/** As the agent. What the mandate or the checks of a sale do not allow becomes a draft for its owner. */
export async function planBuy(
  deps: Deps,
  file: string,
  wish: Omit<Wish, 'seen'> & { seen?: string[]; dryRun?: true },
): Promise<Plan> {
  const seen = (wish.seen ?? []).map(one => sha256Hex(readFileSync(one)))
  return planPurchase(deps, file, await readSigned(file), { ...wish, seen }, wish.dryRun)
}

export async function planPurchase(
  deps: Deps,
  file: string,
  mandate: SignedMandate,
  wish: Wish,
  dryRun?: true,
): Promise<Plan> {
  const { cover, reason, model, seen } = wish
  const holder = parseAddress(wish.holder)
  const { offer, asset, words } = await insuredBy(deps.network, cover)
  requireNoToken([holder], [asset.address, ...Object.values(deps.network.manifest.assets)])
  const coverAssets = parseAmount(wish.amount, asset)
  const log = episodesOf(file)
  const request = { agent: mandate.agent.name, cover, holder, coverAssets: `${coverAssets}` }
  const asked: Episode = {
    at: now(),
    kind: 'asked',
    ...request,
    reason,
    ...(model ? { model } : {}),
    ...(seen.length > 0 ? { seen: [...seen] } : {}),
  }
  const hash = await nextHash(log, asked)
  const call = { address: manager, abi: managerAbi, functionName: 'redeemDelegations', label: 'buy the cover' }
  const line = mandate.buy.findIndex(one => one.cover.toLowerCase() === cover.toLowerCase() && one.holder === holder)
  const { signed } = mandate
  const planned: PlannedCall | null =
    line < 0
      ? null
      : {
          ...call,
          args: redeemArgs(citing(delegationFor(mandate, signed, line), hash), signed.signatures[line] ?? '0x', [
            buyCall(signed.pools, { cover, coverAssets, holder }),
          ]),
        }
  const readFunds = () =>
    readPremiumAndAllowance(deps.network, signed, purseOf(signed.owner, mandate.agent.account), {
      cover,
      coverAssets,
      holder,
    })
  const refusal = planned ? await refusalOf(deps, planned, readFunds) : NOT_LISTED
  const readFindings = async () =>
    (await checkSale(deps.network, { coverId: offer.coverId, sumInsuredAssets: coverAssets })).findings
  const findings = refusal === null ? await readFindings() : []
  const finding = findRefusal(findings)
  const because = finding ? findingSummary(finding) : refusal
  const title = `Insure ${amountText(coverAssets, asset)} for ${holder}`
  if (because !== null) {
    const draft: Episode = { ...asked, kind: 'draft', because }
    const id = dryRun ? null : await addEpisode(log, draft)
    return {
      calls: [],
      effects: { waitsFor: signed.owner, because, draft: id },
      text: rows(`${title}: waits for ${signed.owner}`, [
        ['why', because],
        ['next', id ? `the owner runs: nexus agent agree ${file} ${id}` : 'nothing was written'],
      ]),
    }
  }
  const warnings = findings.map(findingSummary)
  const bond = await describeSellerBond(deps.network, cover)
  const { calls } = await planChecked(
    async () => ({ calls: planned ? [planned] : [] }),
    // A second plan would write a draft.
    () =>
      readFindings()
        .then(requireNoRefusal)
        .then(() => null),
  )
  return {
    calls,
    effects: { ...request, episode: hash, warnings },
    text: rows(title, [
      ['cover', words],
      ...(bond ? [["seller's bond", sellerBondText(bond)] as const] : []),
      ...warnings.map(text => ['warning', text] as const),
    ]),
    before: async () => {
      if ((await addEpisode(log, asked)) !== hash)
        throw inputError('another-episode', 'this agent did something else at the same time: try again')
    },
    ...followedBy({ file: log, episode: { kind: 'bought', ...request, answers: hash } }),
  }
}

const NOT_LISTED = 'the mandate does not list this cover for this holder'
const OVER_TOTAL = 'the premium is higher than what is left of the total'
const OVER_BALANCE = 'the purse has too little money for the premium'

const WORDS: Readonly<Record<string, string>> = {
  'NonceEnforcer:invalid-nonce': 'the owner has ended this mandate, or signed a newer one',
  'TimestampEnforcer:expired-delegation': 'the time of this mandate is over',
  'LimitedCallsEnforcer:limit-exceeded': 'this cover was bought already for this holder',
  'ERC20BalanceChangeEnforcer:exceeded-balance-decrease': 'the premium is higher than the mandate allows',
  ERC20InsufficientAllowance: OVER_TOTAL,
  ERC20InsufficientBalance: OVER_BALANCE,
  // of the balance, the condition subtracts the highest premium and not the one that is paid
  Panic: 'the purse has less than the highest premium that the mandate allows for this cover: put more money into it',
}

/** False for the message of a revert, which a stranger's contract can write. */
export const isKnownRefusal = (text: string): boolean =>
  text === NOT_LISTED ||
  Object.values(WORDS).includes(text) ||
  Object.values(RULES).some(({ summary }) => summary === text)

/** Null if the chain would let the agent do it. @throws what is not the contracts' refusal */
async function refusalOf(
  deps: Deps,
  call: PlannedCall,
  readFunds: () => ReturnType<typeof readPremiumAndAllowance>,
): Promise<string | null> {
  try {
    await simulate(deps, call)
    return null
  } catch (error) {
    if (!(error instanceof NexusError) || error.code !== 'would-revert') throw error
    const { reason, args = [] } = error.details as { reason?: string | null; args?: string[] }
    const words = WORDS[args[0] ?? ''] ?? WORDS[reason ?? '']
    if (words || (reason && reason !== 'Error')) return words ?? error.message
    // USDT gives no reason, and USDC its own text.
    const { premium, allowance, held } = await readFunds()
    return allowance < premium ? OVER_TOTAL : held.balance < premium ? OVER_BALANCE : error.message
  }
}
