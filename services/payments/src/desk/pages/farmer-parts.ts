/** What the pages of farmers and complaints share. */

import { html } from '@nexus/kit/markup'
import { languageOf } from '@nexus/kit/sms-languages'
import { maskAccount, maskId } from '../../formats/same-person.ts'
import { dateText } from '../../formats/sms/dates.ts'
import { createVoice } from '../../formats/sms/phrases.ts'
import { openVault } from '../../people/vault/vault.ts'
import { standingSentences, standingText } from '../../policies/farmer/sentence.ts'
import type { Fact, Standing } from '../../policies/farmer/standing.ts'
import { badge, type Content, type Tone, text, when } from '../parts.ts'
import { requireProgramme } from '../programme.ts'
import type { Visit } from '../routes.ts'

export const ENGLISH = createVoice('en')

export const date = (ms: number): string => dateText('en', ms / 1_000)
export const small = (content: Content): Content => when(content, () => html`<small>${content}</small>`)

/** @throws NexusError `no-such-page` on a desk that sells nothing */
export function openView(visit: Visit) {
  const { bridge, premiums, template } = requireProgramme(visit)
  const vault = openVault(bridge.vault.folder, bridge.vault.keyFile)
  const isAuditor = visit.user.role === 'auditor'
  return {
    book: { store: visit.store, vault },
    sms: premiums.sms,
    country: template.country,
    forms: visit.forms,
    nowMs: Date.parse(visit.at),
    isOfficer: visit.user.role === 'officer',
    /** A phone number or a national ID. */
    number: (whole: string) => text(isAuditor && whole ? maskAccount(whole) : whole),
    /** A member's ID can be her phone number or her national ID. */
    id: (person: string) => text(isAuditor ? maskId(person) : person),
    /** What somebody typed, which can have a number in it. */
    typed: (words: string): Content => (isAuditor ? html`<i>Not shown to auditors</i>` : text(words)),
  }
}
export type View = ReturnType<typeof openView>

const STATUS: Readonly<Partial<Record<Fact['kind'], readonly [string, Tone]>>> = {
  ordered: ['Not insured yet', 'warm'],
  'awaits-pin': ['Waits for the PIN', 'warm'],
  unclear: ['Unclear', 'bad'],
  'not-enrolled': ['Not insured', 'bad'],
  'not-insured': ['Not insured', 'bad'],
  'no-payout': ['No payout', 'plain'],
  'no-evidence': ['Not measured', 'plain'],
  due: ['Payout due', 'warm'],
  small: ['Small payout due', 'warm'],
  unconfirmed: ['Payout unconfirmed', 'bad'],
  held: ['Payout held', 'bad'],
  'under-way': ['Payout on its way', 'warm'],
  failed: ['Payout failed', 'bad'],
  paid: ['Paid', 'good'],
}

function readStatus({ facts }: Standing): readonly [string, Tone] {
  const [{ kind }] = facts
  if (kind === 'paid' && facts.some(one => one.kind === 'rest')) return ['Paid in part', 'warm']
  return STATUS[kind] ?? ['Insured', 'good']
}

export const standingBadge = (standing: Standing): Content => badge(...readStatus(standing))

/** In English, and below it in her language. */
export function readOut({ sms }: View, standing: Standing, spoken: string): Content {
  const language = languageOf(spoken) ?? sms.language
  const [first = '', ...more] = standingSentences(ENGLISH, standing, sms.ask)
  const translated = () =>
    html`<p lang="${language}" dir="${language === 'ar' ? 'rtl' : 'ltr'}">${standingText(createVoice(language), standing, sms.ask)}</p>`
  return html`<div class="for-farmer ${readStatus(standing)[1]}"><small>Read out</small><p class="read-out"><strong>${first}</strong> ${more.join(' ')}</p>${when(language !== 'en', translated)}</div>`
}
