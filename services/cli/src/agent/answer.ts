import { amountText } from '@nexus/actions/asset'
import { planChecked } from '@nexus/actions/check-again'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { type Finding, findingError, findingSummary, findRefusal, type Overrides } from '@nexus/cover/sale/findings'
import { readEpisodes } from '@nexus/governance/agents/episodes'
import type { SignedMandate } from '@nexus/governance/agents/mandate'
import { readPremiumAndAllowance } from '@nexus/governance/agents/read-purse'
import { answerRight, type Purchase, yesCalls } from '@nexus/governance/agents/rights'
import type { Hex } from '@nexus/kit/canonical'
import { inputError, type NexusError } from '@nexus/kit/errors'
import { followedBy } from '../shared/follow-up.ts'
import { rows } from '../shared/output.ts'
import { parseAddress } from '../shared/suite.ts'
import { type Deps, type Plan, simulate } from '../shared/write.ts'
import { questionAbout } from './question.ts'
import { answersOf, episodesOf, ownerCall, purseIn, readSigned, requireOwner } from './shared.ts'

/** As the owner: carries out what an agent could not do, or refuses it. The words come from the call, not from the agent. */
export const planAnswer = (
  deps: Deps,
  file: string,
  id: string,
  isYes: boolean,
  overrides: Overrides = {},
): Promise<Plan> => planChecked(() => planOnDraft(deps, file, id, isYes, overrides))

async function planOnDraft(deps: Deps, file: string, id: string, isYes: boolean, overrides: Overrides): Promise<Plan> {
  const mandate = await readSigned(file)
  const draft = (await readEpisodes(episodesOf(file))).find(
    ({ hash, episode }) => hash === id.toLowerCase() && episode.kind === 'draft',
  )
  if (!draft) throw inputError('no-such-draft', `there is no draft ${id}: \`nexus agent episodes ${file}\` lists them`)
  const { agent, cover, coverAssets, holder } = draft.episode
  if (!cover || !coverAssets || !holder)
    throw inputError('no-purchase', 'people decide on this draft elsewhere: it is a payment, a warning or a decision')
  const purchase = { cover, coverAssets: BigInt(coverAssets), holder: parseAddress(holder) }
  requireOwner(deps, mandate)
  const earlier = (await answersOf(deps.network, mandate)).get(draft.hash)
  if (earlier) {
    const word = earlier.isYes ? 'carried out' : 'refused'
    throw inputError('already-answered', `draft ${id} was ${word} already`, { tx: earlier.tx })
  }
  const plan = await planAnswerCall(deps, mandate, draft.hash, purchase, isYes, overrides)
  const episode = {
    kind: isYes ? 'agreed' : 'refused',
    agent,
    cover,
    holder,
    coverAssets,
    answers: draft.hash,
  } as const
  return { ...plan, ...followedBy({ file: episodesOf(file), episode }) }
}

/** The owner's yes buys a cover, so it is refused as `nexus pool buy` is. */
function withRemedy(finding: Finding): NexusError {
  return findingError({ ...finding, message: `${findingSummary(finding)}. Refuse the draft` })
}

async function planAnswerCall(
  deps: Deps,
  mandate: SignedMandate,
  draft: Hex,
  purchase: Purchase,
  isYes: boolean,
  overrides: Overrides,
): Promise<Plan> {
  const { cover, coverAssets, holder } = purchase
  const { owner } = mandate.signed
  const pools = coverPoolsOf(deps.network.manifest).address // in a mandate that buys nothing, no signature covers `pools`
  const purse = purseIn(mandate)
  const { asset, facts, findings } = await questionAbout(deps.network, mandate, purchase)
  const finding = isYes && findRefusal(findings, overrides)
  if (finding) throw withRemedy(finding)
  const market = { asset: asset.address, pools }
  const state = await readPremiumAndAllowance(deps.network, market, purse, purchase)
  const calls = isYes ? yesCalls(market, purchase, state) : []
  const label = isYes ? 'buy the cover' : 'refuse the draft'
  const call = await ownerCall(deps, purse, label, calls, answerRight(owner, purse, draft, isYes))
  await simulate(deps, call)
  return {
    calls: [call],
    effects: { cover, holder, coverAssets, ...(isYes ? { premiumAssets: state.premium } : {}) },
    text: rows(`${isYes ? 'Insure' : 'Do not insure'} ${amountText(coverAssets, asset)} for ${holder}`, [
      ...facts,
      ['paid from', 'the purse of this mandate'],
    ]),
  }
}
