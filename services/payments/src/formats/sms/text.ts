import { inputError } from '@nexus/kit/errors'
import { fillPlaceholders } from '@nexus/kit/placeholders'
import type { SmsLanguage } from '@nexus/kit/sms-languages'
import { smsLength } from '@nexus/kit/sms-length'

/** Events that people get a message about. */
export type SmsEvent = 'sent' | 'late' | 'paid' | 'returned'

/** All but Arabic and Amharic use only letters of GSM, so that a message costs one SMS: no ç, ê, í or ú. */
const texts = {
  en: {
    sent: '{money} is on its way to you. See why you get it: {link}',
    late: '{money} is late. Did it arrive? Look here: {link}',
    paid: '{money} arrived. If you did not get it, say so here: {link}',
    returned: '{money} did not reach you. It is still yours. Check your number with us: {link}',
  },
  fr: {
    sent: '{money} sont en route vers vous. Voir pourquoi: {link}',
    late: '{money} sont en retard. Sont-ils arrivés? Regardez ici: {link}',
    paid: '{money} sont arrivés. Si vous ne les avez pas, dites-le ici: {link}',
    returned: '{money} ne sont pas arrivés. Ils sont toujours à vous. Vérifiez votre numéro avec nous: {link}',
  },
  es: {
    sent: '{money} van en camino a usted. Vea por qué los recibe: {link}',
    late: '{money} llegan tarde. ¿Ya los tiene? Mire: {link}',
    paid: '{money} llegaron. Si no los tiene, avise: {link}',
    returned: '{money} no llegaron. Siguen siendo suyos. Revise con nosotros su cuenta o celular: {link}',
  },
  pt: {
    sent: '{money} a caminho para si. Veja o motivo: {link}',
    late: '{money} em atraso. Chegaram? Veja aqui: {link}',
    paid: '{money} chegaram. Se nada recebeu, diga aqui: {link}',
    returned: '{money} ficaram por entregar. Continuam seus. Confirme connosco o seu contacto: {link}',
  },
  sw: {
    sent: '{money} ziko njiani kwako. Ona kwa nini unazipata: {link}',
    late: '{money} zimechelewa. Je, zimefika? Angalia hapa: {link}',
    paid: '{money} zimefika. Kama hukuzipata, sema hapa: {link}',
    returned: '{money} hazikufika. Bado ni zako. Hakiki nambari yako nasi: {link}',
  },
  ar: {
    sent: '{money} في الطريق {link}',
    late: '{money} متأخرة {link}',
    paid: '{money} وصلت {link}',
    returned: '{money} لم تصل {link}',
  },
  am: {
    sent: '{money} እየተላከ ነው {link}',
    late: '{money} ዘግይቷል {link}',
    paid: '{money} ደርሷል {link}',
    returned: '{money} አልደረሰም {link}',
  },
} as const satisfies Record<SmsLanguage, Record<SmsEvent, string>>

/** With who pays and whom to ask, because people take other messages about money for fraud. In Arabic and Amharic, there is no space for the link then. */
const signed = {
  en: {
    sent: '{payer} sends you {money}. Nobody needs your PIN for it. Questions: {ask}. {link}',
    late: '{payer}: {money} is late. If it does not arrive, call {ask}. {link}',
    paid: '{payer} paid you {money}. If you did not get it, call {ask}. {link}',
    returned: '{payer}: {money} did not reach you. It is still yours. Call {ask}. {link}',
  },
  fr: {
    sent: '{payer} vous envoie {money}. Personne ne demande votre PIN. Questions: {ask}. {link}',
    late: "{payer}: {money} sont en retard. Si rien n'arrive, appelez {ask}. {link}",
    paid: '{payer} vous a payé {money}. Si vous ne les avez pas, appelez {ask}. {link}',
    returned: '{payer}: {money} ne sont pas arrivés. Ils sont toujours à vous. Appelez {ask}. {link}',
  },
  es: {
    sent: '{payer} le manda {money}. Nadie necesita su PIN. Preguntas: {ask}. {link}',
    late: '{payer}: {money} llegan tarde. Si no los recibe, llame a {ask}. {link}',
    paid: '{payer} ya le ha pagado {money}. Si no los tiene, llame a {ask}. {link}',
    returned: '{payer}: {money} no llegaron. Siguen siendo suyos. Llame a {ask}. {link}',
  },
  pt: {
    sent: '{payer} envia-lhe {money}. Ninguém precisa do seu PIN. Perguntas: {ask}. {link}',
    late: '{payer}: {money} em atraso. Se nada chegar, ligue {ask}. {link}',
    paid: '{payer} pagou-lhe {money}. Se nada recebeu, ligue {ask}. {link}',
    returned: '{payer}: {money} ficaram por entregar. Continuam seus. Ligue {ask}. {link}',
  },
  sw: {
    sent: '{payer} inakutumia {money}. Hakuna anayehitaji PIN yako. Maswali: {ask}. {link}',
    late: '{payer}: {money} zimechelewa. Zisipofika, piga {ask}. {link}',
    paid: '{payer} imekulipa {money}. Kama hukuzipata, piga {ask}. {link}',
    returned: '{payer}: {money} hazikufika. Bado ni zako. Piga {ask}. {link}',
  },
  ar: {
    sent: '{payer}: {money} في الطريق إليك. للأسئلة {ask}',
    late: '{payer}: {money} متأخرة. اتصل {ask}',
    paid: '{payer}: {money} وصلت. للأسئلة {ask}',
    returned: '{payer}: {money} لم تصل. اتصل {ask}',
  },
  am: {
    sent: '{payer}: {money} እየተላከልዎት ነው። ለጥያቄ {ask}',
    late: '{payer}: {money} ዘግይቷል። ይደውሉ {ask}',
    paid: '{payer}: {money} ደርሷል። ለጥያቄ {ask}',
    returned: '{payer}: {money} አልደረሰም። ይደውሉ {ask}',
  },
} as const satisfies Record<SmsLanguage, Record<SmsEvent, string>>

/** Who pays, and the phone number or place where people can ask. */
export interface Sender {
  payer: string
  ask: string
}

/** With a sender, the link may be empty. */
export function messageText(
  language: SmsLanguage,
  event: SmsEvent,
  money: string,
  link: string,
  sender?: Sender,
): string {
  const values: Record<string, string> = { money: localMoney(language, money), link, ...sender }
  return fillPlaceholders((sender ? signed : texts)[language][event], values).trimEnd()
}

/** A message that fits into one SMS. @throws NexusError `link-too-long` */
export function smsText(language: SmsLanguage, event: SmsEvent, money: string, link: string, sender?: Sender): string {
  const text = messageText(language, event, money, link, sender)
  const { length, max } = smsLength(text)
  if (length <= max) return text
  throw inputError(
    'link-too-long',
    `a message in "${language}" has ${length} characters, and ${max} fit into one SMS: use a shorter address for the pages${sender ? ', or shorter texts for the payer and for whom to ask' : ''}`,
    { language, event, length, max },
  )
}

/** In French, Spanish and Portuguese, `4,500` can be four and a half. A space groups the digits there, and a comma is the decimal mark. */
export const localMoney = (language: SmsLanguage, money: string): string =>
  ['fr', 'es', 'pt'].includes(language) ? money.replace(/,(?=\d{3}(?!\d))/g, ' ').replace(/\.(?=\d)/, ',') : money
