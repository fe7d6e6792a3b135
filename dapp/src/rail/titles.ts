import type { DecodedCall } from '@nexus/governance/decode'
import { withCarried } from '@nexus/governance/effects/from-arguments'
import { actNames, isTable, mainCalls } from '@nexus/governance/nvm/act-names'
import { changesSafeguard } from '@nexus/governance/sentences/safeguards'
import { scaleDecimal } from '@nexus/kit/decimal'
import { printable } from '@nexus/kit/printable'
import { capitalize, isAmount, sentenceHead, sentenceText, valueText } from '../decision/calls/text.ts'
import { summaryOf } from '../decision/summary.ts'
import { amount, short } from '../words/formats.ts'
import type { RailMessages, useRailWords } from './words.ts'

/** By contract and function. These texts load with the pages of rails, and not with the first page. */
const titles: Readonly<Record<string, keyof RailMessages>> = {
  'ComponentRegistry.suspendUrgently': 'action.suspendUrgently',
  'ComponentRegistry.openCase': 'action.openCase',
  'ComponentRegistry.confirm': 'action.confirm',
  'ComponentRegistry.suspend': 'action.suspend',
  'ComponentRegistry.dismiss': 'action.dismiss',
  'ComponentRegistry.delist': 'action.delist',
  'EvidenceHearings.extendDispute': 'action.extendDispute',
  'EvidenceHearings.overrule': 'action.overrule',
  'EvidenceHearings.overruleAll': 'action.overrule',
  'EvidenceRegistry.extendDispute': 'action.extendDispute',
  'NexusValidationModule.renewSeat': 'action.renewSeat',
  'PoolCompensation.listPool': 'action.listPool',
  'Safe.setGuard': 'action.setGuard',
  'CommonsFund.announce': 'action.setLimit',
  'Asset.approve': 'action.approve',
  'RailBook.enablePack': 'action.enable',
  'RailBook.disablePack': 'action.disable',
  'RailBook.endorse': 'action.endorse',
  'RailBook.withdrawEndorsement': 'action.withdrawEndorsement',
  'RailBook.consent': 'action.consent',
  'RailBook.withdrawConsent': 'action.withdrawConsent',
  'RailMembership.admit': 'action.admit',
  'RailMembership.remove': 'action.remove',
  'RailTreasury.spend': 'action.spend',
  'RailTreasury.setBudget': 'action.setBudget',
  'RailTreasury.subsidise': 'action.subsidise',
  'RailTreasury.endSubsidy': 'action.endSubsidy',
  'RailTreasury.deposit': 'action.fundPlan',
  'Facilities.nameNext': 'action.nameNextFacility',
  'RailTreasury.openRound': 'action.openRound',
  'RailTreasury.fundRound': 'action.fundRound',
  'QuadraticRound.review': 'action.review',
  'QuadraticRound.release': 'action.release',
}

/** Whether the title of a call is its sentence, and not a general one. */
export function isTitledBySentence(call: DecodedCall): boolean {
  const act = `${call.contract?.split(':')[0]}.${call.function?.split('(')[0]}`
  return changesSafeguard(call) || !(titles[act] ?? actNames[act])
}

/** The total of a table, from the sentences of its payments: lists read no tokens. Null for one payee, or several tokens. */
function tableTitle({ say, locale }: ReturnType<typeof useRailWords>, calls: readonly DecodedCall[]): string | null {
  if (!isTable(calls)) return null
  const rows = mainCalls(calls).map(({ sentence }) => {
    const { to, assets, amount: text = assets } = sentence?.values ?? {}
    const [, decimal = '', fraction = '', symbol = ''] = /^(\d+(?:\.(\d+))?) (.+)$/.exec(text ?? '') ?? []
    return { to, decimal, decimals: fraction.length, symbol }
  })
  const count = new Set(rows.map(({ to }) => to)).size
  const symbol = rows[0]?.symbol
  if (count < 2 || !symbol || rows.some(row => row.symbol !== symbol)) return null
  const decimals = Math.max(...rows.map(row => row.decimals))
  const total = rows.reduce((sum, { decimal }) => sum + scaleDecimal(decimal, decimals), 0n)
  return say('act.table', { amount: amount(locale, total, { symbol: printable(symbol), decimals }), count })
}

/** `summaryOf`, with the titles of a rail's actions. The calls that an endorsement brings along get none. */
export function titlesOf(words: ReturnType<typeof useRailWords>, calls: readonly DecodedCall[]): string[] {
  const table = tableTitle(words, calls)
  if (table) return [table, ...fileTitles(words, calls)]
  const isEndorsement = calls.some(({ sentence }) => sentence?.key === 'endorse')
  const isBrought = ({ sentence }: DecodedCall) => sentence?.key === 'linkFeed' || sentence?.key === 'acceptPool'
  const main = calls.filter(call => !(isEndorsement && isBrought(call)))
  const isJoining = calls.some(
    ({ sentence }) => sentence?.key === 'juniorFacility' || sentence?.key === 'seniorFacility',
  )
  const isSlashing = calls.some(({ sentence }) => sentence?.key === 'culpable')
  const named: typeof titles = {
    ...titles,
    ...(isJoining && { 'RailTreasury.deposit': 'action.joinFacility' }),
    ...(isSlashing && {
      'EvidenceHearings.voidDisputed': 'action.voidAndSlash',
      'EvidenceRegistry.voidDisputed': 'action.voidAndSlash',
    }),
  }
  const ofCalls = summaryOf(words, main, (act, call, general) => {
    const title = named[act] ? words.say(named[act]) : general
    // The amount of one call must not stand for several.
    const isOnly = main.flatMap(withCarried).filter(one => one.function === call.function).length === 1
    if (title && !changesSafeguard(call)) return [title, isOnly && subjectOf(words, call)].filter(Boolean).join(': ')
    const sentence = sentenceHead(words, call.sentence)
    return sentence && capitalize(words.locale, sentence)
  }).map(title => title.replace(/0x[0-9a-fA-F]{40,}/g, short))
  return [...new Set([...ofCalls, ...fileTitles(words, calls)])]
}

function fileTitles(words: ReturnType<typeof useRailWords>, calls: readonly DecodedCall[]): string[] {
  const text = sentenceText(words, calls[0]?.fileChange?.sentence)
  return text ? [capitalize(words.locale, text)] : []
}

/** What tells a call from others of its kind: the proposal behind a consent, an amount, or a reading. */
function subjectOf(words: ReturnType<typeof useRailWords>, { sentence, consentsTo }: DecodedCall): string | undefined {
  if (consentsTo) return titleOf(words, consentsTo)
  const name = Object.keys(sentence?.values ?? {}).find(one => isAmount(one) || one === 'reading')
  return sentence && name && valueText(words, sentence, name)
}

/** The most dangerous thing that calls do, and what their vote changes in a rail's file. */
export const titleOf = (words: ReturnType<typeof useRailWords>, calls: readonly DecodedCall[]): string =>
  [...new Set([titlesOf(words, calls)[0] ?? words.say('act.nothing'), ...fileTitles(words, calls)])].join(' · ')
