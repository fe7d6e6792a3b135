import { languageOf } from '@nexus/kit/sms-languages'
import { createVoice, type Voice } from '../../formats/sms/phrases.ts'
import type { Complaints } from '../complaints/complaints.ts'
import type { SellerDeps } from '../premiums/deps.ts'
import type { Enqueue } from '../premiums/enqueue.ts'
import { policySales } from '../premiums/sales.ts'
import { choosePolicy, findAllPolicies, showCover, showPayments } from './account.ts'
import { buy } from './buy.ts'
import { ask, choose, type Dialogue, lastPage } from './screens.ts'

export type MenuDeps = SellerDeps & { complaints: Complaints; enqueue: Enqueue }

/** The language that the register has for a number. */
export function findLanguage({ buyers }: SellerDeps, phone: string) {
  const [person = ''] = buyers.peopleAt(phone)
  return languageOf(buyers.entries(person).at(-1)?.language ?? '')
}

/** Anyone who holds the phone reads these screens, so none shows a name or an ID. @returns the last screen */
export async function* menu(deps: MenuDeps, phone: string): Dialogue<string> {
  const { sms, ussd } = deps.config
  const voices = (ussd?.languages ?? [sms.language]).map(createVoice)
  const known = findLanguage(deps, phone)
  let voice = createVoice(known ?? voices[0]?.language ?? sms.language)
  if (!known && voices.length > 1)
    voice = yield* choose(
      voice,
      sms.seller,
      voices.map(one => [one.say('language'), one] as const),
    )
  const items = (['buy', 'myCover', 'myPayments', 'complain'] as const).map(one => [voice.say(one), one] as const)
  switch (yield* choose(voice, sms.seller, items)) {
    case 'buy':
      return yield* lastPage(voice, yield* buy(deps, voice, phone))
    case 'myCover':
      return yield* lastPage(voice, yield* showCover(deps, voice, phone))
    case 'myPayments':
      return yield* lastPage(voice, showPayments(deps, voice, yield* choosePolicy(voice, findAllPolicies(deps, phone))))
    case 'complain':
      return yield* lastPage(voice, yield* complain(deps, voice, phone))
  }
}

async function* complain(deps: MenuDeps, voice: Voice, phone: string): Dialogue<string> {
  const policy = yield* choosePolicy(voice, findAllPolicies(deps, phone))
  const sale = policy && policySales(deps.store, policy.number).at(-1)
  let text = ''
  while (text === '') text = yield* ask(voice, voice.say('askComplaint'))
  // The desk cannot look up a sale of another generation.
  if (policy && !sale) text = `${policy.number}: ${text}`
  const reference = deps.complaints.add({ phone, text, language: voice.language, sale: sale?.id ?? '' })
  return reference ? voice.say('complaint', { reference }) : voice.say('tooMany', { ask: deps.config.sms.ask })
}
