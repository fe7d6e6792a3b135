/**
 * The functions whose text counts as Nexus's own. Add one only if no stranger's text can pass through it.
 * A token's symbol is a stranger's text unless the manifest lists the token.
 */

import * as assets from '@nexus/actions/asset'
import { withoutNames } from '@nexus/actions/names'
import type { Manifest } from '@nexus/chain/manifest'
import type { describeBacktest } from '@nexus/cover/backtest/documents/json'
import * as backtestMoney from '@nexus/cover/backtest/money'
import type { PoolView } from '@nexus/cover/legacy/pool/read'
import type { CoverReading } from '@nexus/cover/onchain/pools/describe-cover'
import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import type { PartDescription } from '@nexus/cover/onchain/pools/describe-parts'
import type { PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import * as offerDocument from '@nexus/cover/terms/offer-document'
import * as percent from '@nexus/cover/terms/percent'
import { isKnownModel, isKnownPeril, perilOf } from '@nexus/cover/terms/peril'
import { RULES } from '@nexus/evidence/stations/rules'
import type { SignedMandate } from '@nexus/governance/agents/mandate'
import { MISSING_ASSESSMENT } from '@nexus/governance/assessment'
import { listTexts, replaceTexts } from '@nexus/governance/call-texts'
import type { GovernedNetwork } from '@nexus/governance/contracts'
import { callLines, type DecodedCall } from '@nexus/governance/decode'
import type { CallEffects } from '@nexus/governance/effects/effect'
import * as effects from '@nexus/governance/effects/text'
import type { NextStep } from '@nexus/governance/grievance/next'
import { readUnit } from '@nexus/governance/money'
import { nameArguments } from '@nexus/governance/name-arguments'
import type { DecisionDescription } from '@nexus/governance/nvm/describe'
import * as rules from '@nexus/governance/nvm/rule-text'
import type { RailProposalDescription } from '@nexus/governance/rail/describe'
import * as recovery from '@nexus/governance/rail/recovery'
import * as decimal from '@nexus/kit/decimal'
import { type Message, type MessageValue, messageText, UNTRANSLATED } from '@nexus/kit/message'
import * as time from '@nexus/kit/time'
import type { DutyDescription } from '@nexus/lib/duties/describe'
import * as currency from '@nexus/payments/formats/currency'
import * as reasons from '@nexus/payments/formats/iso20022/reasons'
import type { PaidCover } from '@nexus/payout/reconstruct/describe'
import * as payouts from '@nexus/payout/reconstruct/text'
import type { Address, Hex } from 'viem'
import { isKnownRefusal } from '../agent/buy.ts'
import { commandOf } from '../duties/command-line.ts'
import * as legacyCover from '../legacy/cover/text.ts'
import { poolRows } from '../legacy/pool/text.ts'
import * as terms from '../pool/terms-text.ts'
import * as pools from '../pool/text.ts'
import { type OthersWords, othersName, othersWords } from './others-words.ts'
import type { Own } from './own-words.ts'
import type { World } from './tool.ts'

const vouch = (text: string) => text as Own
const vouched =
  <Args extends unknown[]>(render: (...args: Args) => string) =>
  (...args: Args) =>
    vouch(render(...args))

export const cut = (text: Own, max: number): Own => vouch(text.length > max ? `${text.slice(0, max)}…` : text)

/** Hex, a number, a list of numbers, or a date: it has no words. */
const WORDLESS = /^(0x[0-9a-fA-F]*|[0-9a-f]{64}|\d{4}-\d\d-\d\dT[\d:.]+Z|[\d .,%+-]{0,200})$/

/** It keeps all digits: `othersWords` would take a large amount for a phone number. */
export const markUnlessWordless = (text: string): Own | OthersWords =>
  WORDLESS.test(text) ? vouch(text) : othersName(text)

declare const IS_MARKED: unique symbol
/** A document in which every text with words is marked. */
export type MarkedDocument = { readonly [IS_MARKED]?: true }

/** For documents whose fields are not known here. */
export const markAll = (document: object, mark = markUnlessWordless): MarkedDocument =>
  markValue(document, mark) as MarkedDocument

function markValue(value: unknown, mark: typeof markUnlessWordless): unknown {
  if (typeof value === 'string') return mark(value)
  if (Array.isArray(value)) return value.map(item => markValue(item, mark))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, markValue(item, mark)]))
}

/** A name from the manifest, or from a file in a folder that the user gave. Never use it for text from a chain or a pack. */
export const localName = (text: string): Own | OthersWords =>
  pools.isPlainName(text) ? vouch(text) : markUnlessWordless(text)

/** Who decides about each kind of draft. */
export const WAITS_FOR = {
  payments: vouch('two people approve payments on the page of `nexus pay serve`'),
  warning: vouch('the person on duty gets a text message and decides'),
  decision: vouch('a person who holds a seat proposes it'),
}
const PREPARED_PAYMENTS =
  /^payments to [\d,]+ (person|people), [\d,.]+ [A-Z]{3}: import \d+, from a file with the hash 0x[0-9a-f]{64}$/

/** An agent can write anything into its log. Only our sentences and the names in the signed mandate stay unmarked. */
export function markInLog(text: string, { agent, drafts }: SignedMandate): Own | OthersWords {
  const warnings = drafts?.warnings?.names.map(name => `the warning ${name}`) ?? []
  const known = [agent.name, ...warnings, ...Object.values(WAITS_FOR)]
  const isOwn = known.includes(text) || isKnownRefusal(text) || PREPARED_PAYMENTS.test(text)
  return isOwn ? vouch(text) : markUnlessWordless(text)
}

export const packLink = async (world: World, aepId: Hex) => vouch(await world.packLink(aepId))

export const formatUtcSeconds = vouched(time.formatUtcSeconds)
export const unscaleDecimal = vouched(decimal.unscaleDecimal)
export const percentOf = vouched(percent.percentOf)

export type OwnAsset = assets.Asset & { symbol: Own }

const withSymbol = (asset: assets.Asset, isListed: boolean): OwnAsset => ({
  ...asset,
  symbol: vouch(isListed ? asset.symbol : `of token ${asset.address}`),
})
export const ownAsset = (manifest: Manifest, asset: assets.Asset): OwnAsset =>
  withSymbol(asset, assets.isListedAsset(manifest, asset.address))
/** It also reads an address that is no token. */
export async function readOwnAsset(network: GovernedNetwork, address: Address): Promise<OwnAsset> {
  const { symbol, decimals } = await readUnit(network, address)
  return { address, symbol: vouch(symbol), decimals }
}
export const assetOfPool = ({ asset, isAssetListed }: Pick<PoolDescription, 'asset' | 'isAssetListed'>): OwnAsset =>
  withSymbol(asset, isAssetListed)
export const amountText = (amount: bigint, asset: OwnAsset): Own => vouch(assets.amountText(amount, asset))

const ofOffer = (render: (offer: OfferDescription) => string) => (offer: OfferDescription) =>
  vouch(render({ ...offer, pool: { ...offer.pool, asset: assetOfPool(offer.pool) } }))

export const saleText = ofOffer(pools.saleText)
export const payoutText = ofOffer(pools.payoutText)
export const priceText = ofOffer(pools.priceText)
export const subsidyText = ofOffer(({ subsidy, pool }) => (subsidy ? terms.subsidyText(subsidy, pool.asset) : 'none'))
export const documentProblemText = ofOffer(({ documentProblem }) => `${documentProblem}`)
export const windowText = vouched(pools.windowText)
export const partLimitText = vouched(pools.partLimitText)
export const nextText = vouched(pools.nextText)
export const backtestText = vouched(pools.backtestText)
export const poolStateText = vouched(pools.poolStateText)
export const unlistedAssetText = vouched(pools.unlistedAssetText)
export const rehearsalText = vouched(offerDocument.rehearsalText)
export const combineText = vouched(terms.combineText)
export const sellerText = vouched(terms.sellerText)
export const sharesText = vouched(terms.sharesText)
export const windowsText = vouched(terms.windowsText)
/** Without the unit of the index, which the feed can name. */
export const readingText = (part: PartDescription, reading: CoverReading | null): Own =>
  vouch(pools.partReadingText(part, reading, false))

/** Anyone can name a model or state a peril, and `perilOf` returns a name that it does not know. */
export function perilText(
  model: string,
  formula: Parameters<typeof perilOf>[1],
  params: Parameters<typeof perilOf>[2] = {},
): Own | OthersWords {
  const peril = perilOf(model, formula, params)
  if (peril === model) return othersName(model)
  return isKnownPeril(peril) ? vouch(peril) : othersWords(peril)
}

/** Anyone can publish a feed with a model of any name. */
export function modelText({
  model,
  modelVersion,
}: {
  model: string
  modelVersion: string | number
}): Own | OthersWords {
  const text = `${model} ${modelVersion}`
  return isKnownModel(model) && /^[\d.]+$/.test(`${modelVersion}`) ? vouch(text) : othersName(text)
}

export const legacyEvidenceText = (
  part: Parameters<typeof legacyCover.evidenceText>[0],
  asset: OwnAsset,
  now: number,
): Own => vouch(legacyCover.evidenceText(part, asset, now))
export const legacyPoolRows = (manifest: Manifest, pool: PoolView) =>
  Object.fromEntries(poolRows({ ...pool, asset: ownAsset(manifest, pool.asset) })) as MarkedDocument

export const settlementText = (settlement: NonNullable<PaidCover['settlement']>, asset: OwnAsset): Own =>
  vouch(payouts.settlementText(settlement, asset))
/** The reasons name the token by its symbol. */
export function reasonsFor(manifest: Manifest, cover: PaidCover): (Own | OthersWords)[] {
  const isOwn = !cover.asset || assets.isListedAsset(manifest, cover.asset.address)
  return payouts.reasonsFor(cover).map(reason => (isOwn ? vouch(reason) : othersName(reason)))
}

export function effectLines(found: CallEffects): { warnings: Own[]; changes: Own[] } {
  const { warnings, changes } = effects.effectLines(found)
  return { warnings: warnings.map(vouch), changes: changes.map(vouch) }
}
export const recoveryText = vouched(recovery.recoveryText)
export const ruleText = vouched(rules.ruleText)
export const missingAssessmentText = vouch(MISSING_ASSESSMENT)
export const decisionWaitsFor = ({ nextText }: DecisionDescription): Own => vouch(nextText)
export const proposalWaitsFor = ({ waits }: RailProposalDescription): Own[] => waits.map(vouch)
export const caseStepText = ({ text }: NextStep): Own => vouch(text)

/** They consist of our names, IDs and addresses. */
export const dutyWords = (duty: DutyDescription) => ({
  id: vouch(duty.id),
  kind: vouch(duty.kind),
  page: vouch(duty.page),
  command: vouch(commandOf(duty)),
  commandDoes: vouch(duty.action.title),
})

/** Names give way to their numbers. The symbol of a token is then the only text of a stranger that a message can hold. */
export function markMessage(manifest: Manifest, named: Message): Own | OthersWords {
  const message = withoutNames(named)
  function isOwn(value: MessageValue): boolean {
    if (typeof value !== 'object') return true
    if ('unit' in value) return Object.hasOwn(manifest.assets, value.unit.symbol)
    if ('key' in value && value.key === UNTRANSLATED) return false
    return !('values' in value) || Object.values(value.values).every(isOwn)
  }
  return isOwn(message) ? vouch(messageText(message)) : othersName(messageText(message))
}

/** The proposer wrote the texts in the calls. A line has `<text 1>` for the first that `listTexts` gives. */
export async function changeLines(network: GovernedNetwork, calls: readonly DecodedCall[]): Promise<Own[]> {
  const texts = listTexts(calls)
  const withoutTexts = replaceTexts(calls, text => `<text ${texts.indexOf(text) + 1}>`)
  return callLines(await nameArguments(network, withoutTexts.map(withoutComponentName))).map(vouch)
}

/** Anyone can publish a component under any name, so only its ID stays. */
function withoutComponentName(call: DecodedCall): DecodedCall {
  const { words, sentence, consentsTo, carries } = call
  const component = sentence?.values['component']
  const id = component?.match(/0x[0-9a-f]{64}/)?.[0]
  return {
    ...call,
    ...(words && component && id && { words: words.replace(component, id) }),
    ...(carries && { carries: carries.map(withoutComponentName) }),
    ...(consentsTo && { consentsTo: consentsTo.map(withoutComponentName) }),
  }
}

export const findingRuleText = (kind: keyof typeof RULES): Own => vouch(RULES[kind])

export const moneyText = vouched(currency.moneyText)
export const ledgerAmountText = (units: bigint, code: string): Own =>
  vouch(`${decimal.unscaleDecimal(units, currency.currencyDecimals(code))} ${code}`)
/** Only the reasons that ISO 20022 lists. */
export const refusalText = (reason: string): Own => vouch(reasons.listedReason(reason) ?? 'see the table of names')

export const backtestMoneyText = vouched(backtestMoney.moneyText)
/** It is about the user's own table. */
export const backtestProblemText = ({ problem }: { problem?: string | null | undefined }) => problem && vouch(problem)
/** What a back-test says about the user's own design and table. */
export const backtestWords = ({ index, limit, phases, years, doubts }: ReturnType<typeof describeBacktest>) => ({
  index: vouch(index.title),
  currency: localName(limit.currency),
  pays: phases.map(({ name, season, pays, limit }) => ({
    name: name && localName(name),
    ...({ season, pays, limit } as MarkedDocument),
  })),
  reasons: years.map(({ reason }) => reason && vouch(reason)),
  // A doubt can name a phase.
  doubts: doubts.map(doubt =>
    phases.some(({ name }) => name && !pools.isPlainName(name) && doubt.includes(name))
      ? othersName(doubt)
      : vouch(doubt),
  ),
})
