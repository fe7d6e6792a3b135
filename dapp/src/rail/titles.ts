import type { DecodedCall } from '@nexus/governance/decode'
import { summaryOf } from '../decision/summary.ts'
import type { RailMessages, useRailWords } from './words.ts'

/** By contract and function. These texts load with the pages of rails, and not with the first page. */
const titles: Readonly<Record<string, keyof RailMessages>> = {
  'RailBook.enablePack': 'action.enable',
  'RailBook.disablePack': 'action.disable',
  'RailBook.endorse': 'action.endorse',
  'RailBook.withdrawEndorsement': 'action.withdrawEndorsement',
  'RailBook.consent': 'action.consent',
  'RailBook.withdrawConsent': 'action.withdrawConsent',
  'RailTreasury.spend': 'action.spend',
  'RailTreasury.setBudget': 'action.setBudget',
  'RailTreasury.subsidise': 'action.subsidise',
  'RailTreasury.endSubsidy': 'action.endSubsidy',
  'RailTreasury.deposit': 'action.fundPlan',
  'RailTreasury.openRound': 'action.openRound',
  'RailTreasury.fundRound': 'action.fundRound',
  'QuadraticRound.review': 'action.review',
  'QuadraticRound.release': 'action.release',
}

/** `summaryOf`, with the titles of a rail's actions. The calls that an endorsement brings along get none. */
export function titlesOf(words: ReturnType<typeof useRailWords>, calls: readonly DecodedCall[]): string[] {
  const isEndorsement = calls.some(({ sentence }) => sentence?.key === 'endorse')
  const isBrought = ({ sentence }: DecodedCall) => sentence?.key === 'linkFeed' || sentence?.key === 'acceptPool'
  const main = calls.filter(call => !(isEndorsement && isBrought(call)))
  return summaryOf(words, main, act => titles[act] && words.say(titles[act]))
}
