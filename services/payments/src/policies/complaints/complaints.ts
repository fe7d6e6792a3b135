/** A seller's complaints: their texts, and how long they are kept. */

import type { Store } from '@nexus/runtime/database/sqlite'
import type { Sms } from '@nexus/runtime/notify/sms'
import { createVoice } from '../../formats/sms/phrases.ts'
import { findDeath } from '../../people/payees/deaths.ts'
import { bookNowMs } from '../../store/calendar.ts'
import type { Buyers } from '../premiums/buyers.ts'
import type { SellerDeps } from '../premiums/deps.ts'
import { findSales } from '../premiums/sales.ts'
import { type Complaint, countComplaints, IS_OPEN, openComplaintRecords, type Received } from './records.ts'

export type { Complaint } from './records.ts'

const KEPT_MS = 365 * 86_400_000

export interface Complaints {
  /** The same open complaint again keeps its reference. @returns null if this number has too many open ones */
  add(complaint: Received): string | null
  list(): Complaint[]
  /** Each different answer is sent once. @throws NexusError `no-such-complaint` */
  answer(reference: string, answer: string, officer: string): void
  countOpen(): number
  /** Those that the gateway has not yet taken or refused. */
  messages(): Sms[]
  /** Erases answered ones after a year, or with their person. */
  prune(): void
}

/** @param answer its number, or 0 for the receipt */
export const complaintTextId = (reference: string, answer: number): string => `${reference}:${answer}`

/** Whoever complains for her after the day of her death is somebody else, and gets an answer. */
export function isFromDead(
  { store, vault }: { store: Store; vault: Pick<Buyers, 'get' | 'recipientKey'> },
  { sale, madeAtMs }: Complaint,
): boolean {
  const payee = findSales(store, 'id = ?', sale)[0]?.payee
  const person = payee && vault.get(payee)?.person
  const death = person ? findDeath(store, vault, person) : undefined
  return death !== undefined && madeAtMs < Date.parse(death.diedOn) + 86_400_000
}

export function openComplaints(deps: Pick<SellerDeps, 'store' | 'clock' | 'config'> & { buyers: Buyers }): Complaints {
  const { store, buyers, clock, config } = deps
  const records = openComplaintRecords(store, buyers)
  const nowMs = () => bookNowMs(store, clock.nowMs())

  function writeText({ reference, number }: { reference: string; number: number }): Sms[] {
    const complaint = records.get(reference)
    if (!complaint || isFromDead({ store, vault: buyers }, complaint)) return []
    const { phone, policy, language, answers } = complaint
    const { say } = createVoice(language)
    const answer = answers.find(one => one.number === number)?.answer ?? ''
    const words = `${config.sms.seller}: ${say(answer ? 'answer' : 'complaint', { reference, answer })}`
    return [
      {
        id: complaintTextId(reference, number),
        phone,
        text: policy ? `${words} (${say('policy', { policy })})` : words,
      },
    ]
  }

  return {
    list: () => records.find('1 = 1 ORDER BY madeAtMs'),
    add: complaint => records.add(complaint, nowMs()),
    answer: (reference, answer, officer) => records.answer(reference, answer, officer, nowMs()),
    countOpen: () => countComplaints(store, IS_OPEN),
    messages: () =>
      store
        .all<{ reference: string; number: number }>(
          `SELECT * FROM (SELECT reference, 0 AS number FROM complaints UNION ALL SELECT reference, number FROM complaint_answers) AS texts
           WHERE NOT EXISTS (SELECT 1 FROM sms WHERE id = reference || ':' || number AND state <> 'asked') ORDER BY number`,
        )
        .flatMap(writeText),
    prune() {
      for (const { reference, sale, answers } of records.find(`NOT (${IS_OPEN})`)) {
        const payee = findSales(store, 'id = ?', sale)[0]?.payee
        const isErased = payee !== undefined && !buyers.get(payee)
        if (isErased || answers.every(({ answeredAtMs }) => nowMs() - answeredAtMs >= KEPT_MS))
          records.remove(reference)
      }
    },
  }
}

/** The claim for the grievance rail. Arbiters read it, so it leaves out her number. */
export const claimText = ({ reference, madeAtMs, cover, holder, member, text, answers }: Complaint): string =>
  [
    `Complaint ${reference}, made by phone on ${new Date(madeAtMs).toISOString().slice(0, 10)}`,
    ...(cover ? [`Cover ${cover}, account ${holder}${member ? `, member ${member}` : ''}`] : []),
    text,
    ...answers.map(({ answer, officer }) => `Answer by ${officer}: ${answer}`),
    '',
  ].join('\n')
