/** A complaint's history. It has no reasons: they concern persons, and stay hashes. */

import type { Unit } from '@nexus/actions/asset'
import type { HistoryEntry } from '@nexus/actions/reasons'
import { amountValue, type Message } from '@nexus/kit/message'
import { type Address, isAddressEqual, zeroHash } from 'viem'
import { type CaseView, outcomes } from './case.ts'
import type { CaseTransfer } from './case-money.ts'
import { say } from './messages.ts'
import { unpackRuling } from './ruling.ts'

export function rulingMessage(word: number, claimedAssets: bigint, token: Unit): Message {
  const { upheld, quarters } = unpackRuling(word)
  if (!upheld) return say('dismissed')
  const assets = (claimedAssets * BigInt(quarters)) / 4n
  return assets === 0n ? say('upheld') : say('upheldFor', { amount: amountValue(assets, token) })
}

export function outcomeMessage(outcome: number): Message {
  const name = outcomes[outcome] ?? 'none'
  return say(name === 'none' ? 'unheard' : name)
}

export const closedMessage = (outcome: number): Message => say('eventClosed', { outcome: outcomeMessage(outcome) })

const TRANSFER_TEXTS = {
  respondent: 'eventPaid',
  commons: 'eventCommonsPaid',
  deposit: 'eventRefunded',
  appeal: 'eventRefunded',
} as const

/** Oldest first. It does not name the complainant's account. */
export function caseHistory(
  { timeline, claimedAssets, complainant, respondent }: CaseView,
  token: Unit,
  transfers: readonly CaseTransfer[],
): HistoryEntry[] {
  const events = timeline.flatMap(({ at, tx = zeroHash, event, args }) => {
    const ruling = () => ({ ruling: rulingMessage(Number(args['ruling']), claimedAssets, token) })
    const steps: Record<string, () => readonly [what: Message, by?: unknown]> = {
      CaseOpened: () => [say('filed'), args['filer']],
      CaseTakenOver: () => [say('eventTakenOver')],
      CaseAnswered: () => [say('answered'), respondent],
      ExhibitFiled: () => [say('eventExhibit'), args['by']],
      PanelDrawn: () => [say('eventDrawn')],
      PanelTooSmall: () => [say('eventTooFew')],
      RulingCommitted: () => [say('eventSealed'), args['arbiter']],
      Recused: () => [say('eventLeft'), args['arbiter']],
      RulingRevealed: () => [say('eventVote', ruling()), args['arbiter']],
      PanelRuled: () => [say('eventRuled', ruling())],
      CaseAppealed: () => [say('appealed'), args['appellant']],
      CaseSettled: () => [say('agreed')],
      CaseClosed: () => [closedMessage(Number(args['outcome']))],
      CompensationAwarded: () => [say('eventAwarded', { amount: amountValue(BigInt(`${args['assets']}`), token) })],
      Apologised: () => [say('eventApologised'), respondent],
      CorrectionProved: () => [say('eventCorrected')],
      OrderMissed: () => [say('eventMissed')],
    }
    const [what, by] = steps[event]?.() ?? []
    const account = by as Address | undefined // each of these arguments is an address
    return what ? { at, tx, what, account: account && !isAddressEqual(account, complainant) ? account : null } : []
  })
  const payments = transfers.map(({ source, assets, at, tx }) => ({
    at,
    tx,
    what: say(TRANSFER_TEXTS[source], { amount: amountValue(assets, token) }),
    account: null,
  }))
  return [...events, ...payments].sort((a, b) => a.at - b.at)
}
