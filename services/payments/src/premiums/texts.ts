import { WAD } from '@nexus/cover/onchain/pools/shares'
import type { Deliver, Sms } from '@nexus/runtime/notify/sms'
import { moneyText } from '../currency.ts'
import { dayText, describeTriggers } from '../sms/cover.ts'
import { isNew, type Sent, sendAll } from '../sms/outbox.ts'
import { createVoice } from '../sms/phrases.ts'
import { languageOf, localMoney, type SmsLanguage } from '../sms/text.ts'
import type { SellerDeps } from './deps.ts'
import { findSales, type Sale } from './sales.ts'

/** A confirmation states the triggers, so it takes more than one SMS. All but Arabic and Amharic use only letters of GSM. */
const texts: Record<SmsLanguage, { paid: string; covered: string; refunded: string }> = {
  en: {
    paid: 'you paid {price}.',
    covered:
      '{seller}: {paid} {name} is insured for up to about {sum}, {from} to {to}. {triggers} A measurement decides the payout, not your loss. It comes to this phone. Questions: {ask}. {link}',
    refunded: '{seller}: {name} is NOT insured by this payment. We sent your {price} back. Questions: {ask}',
  },
  fr: {
    paid: 'vous avez payé {price}.',
    covered:
      "{seller}: {paid} {name}: assuré jusqu'à environ {sum}, du {from} au {to}. {triggers} Une mesure décide du versement, pas votre perte. Il arrive sur ce numéro. Questions: {ask}. {link}",
    refunded: "{seller}: ce paiement n'assure PAS {name}. Nous avons remboursé vos {price}. Questions: {ask}",
  },
  es: {
    paid: 'usted ha pagado {price}.',
    covered:
      '{seller}: {paid} {name}: asegurado hasta unos {sum}, del {from} al {to}. {triggers} Un dato medido decide el pago, no su pérdida. Llega a este celular. Preguntas: {ask}. {link}',
    refunded: '{seller}: este pago NO asegura {name}. Le hemos devuelto sus {price}. Preguntas: {ask}',
  },
  sw: {
    paid: 'umelipa {price}.',
    covered:
      '{seller}: {paid} {name} ina bima ya hadi takriban {sum}, {from} hadi {to}. {triggers} Fidia huamuliwa na kipimo, si hasara yako. Itakuja kwa simu hii. Maswali: {ask}. {link}',
    refunded: '{seller}: malipo haya HAYAKUPATA bima ya {name}. Tumekurudishia {price}. Maswali: {ask}',
  },
  ar: {
    paid: 'دفعت {price}.',
    covered:
      '{seller}: {paid} تأمين {name} حتى نحو {sum} من {from} إلى {to}. {triggers} يحدد القياس التعويض لا خسارتك، ويصل إلى هذا الهاتف. للأسئلة {ask} {link}',
    refunded: '{seller}: لم يتم تأمين {name} بهذه الدفعة. أعدنا إليك {price}. للأسئلة {ask}',
  },
  am: {
    paid: '{price} ከፍለዋል።',
    covered:
      '{seller}: {paid} {name} ከ{from} እስከ {to} እስከ {sum} ገደማ መድን አለው። {triggers} ካሳው የሚወሰነው በልኬት እንጂ በኪሳራዎ አይደለም። ወደዚህ ስልክ ይላካል። ለጥያቄ {ask} {link}',
    refunded: '{seller}: በዚህ ክፍያ {name} መድን አልተገባለትም። {price} ተመልሶልዎታል። ለጥያቄ {ask}',
  },
}

const MAX_PER_PASS = 200

/** A prepaid member is told again at a corrected number. */
const messageId = ({ id, state, payer, payee }: Sale) => `${id}:${state}${payer ? `:${payee.slice(2, 10)}` : ''}`

/** Tells each buyer once that she has the cover, or that her money is back. */
export async function textBuyers(deps: SellerDeps, deliver: Deliver, knowsCopies: boolean): Promise<Sent> {
  const { store, buyers } = deps
  const { pages, seller, ask, language } = deps.config.sms
  // By chance, so that messages which the gateway defers hold up no others.
  const sales = findSales(
    store,
    `state IN ('covered', 'refunded') AND told <> state ORDER BY random() LIMIT ${MAX_PER_PASS}`,
  )
  const messages: Sms[] = []
  for (const sale of sales) {
    const buyer = buyers.get(sale.payee)
    if (!buyer) continue
    const { cover, currency, name } = sale
    const spoken = languageOf(buyer.language ?? '') ?? language
    const money = (units: bigint) => localMoney(spoken, moneyText(units, currency))
    const values: Record<string, string> = { seller, ask, name, price: money(sale.paidAmount) }
    if (sale.state === 'covered') {
      const offer = await deps.offers.recent(cover)
      const voice = createVoice(spoken)
      Object.assign(values, {
        paid: sale.payer
          ? voice.say('prepaid', { payer: sale.payer })
          : texts[spoken].paid.replace('{price}', money(sale.paidAmount)),
        triggers: describeTriggers(voice, offer),
        sum: money((sale.sumAmount * offer.maxPayoutWad) / WAD),
        from: dayText(offer.windowStartsAt),
        to: dayText(offer.windowEndsAt - 1),
        link: pages ? `${pages}/#/cover/${cover}` : '',
      })
    }
    const text = texts[spoken][sale.state === 'covered' ? 'covered' : 'refunded']
    messages.push({
      id: messageId(sale),
      phone: buyer.to,
      text: text.replace(/\{(\w+)\}/g, (_, key) => values[key] ?? '').trimEnd(),
    })
  }
  const sent = await sendAll(store, messages, deliver, knowsCopies)
  if (sales.length === 0 || (knowsCopies && sent.unknown > 0)) return sent
  const wanted = new Set(messages.map(({ id }) => id))
  store.atomically(() => {
    for (const sale of sales)
      if (!wanted.has(messageId(sale)) || !isNew(store, messageId(sale)))
        store.run('UPDATE sales SET told = ? WHERE id = ? AND payee = ?', sale.state, sale.id, sale.payee)
  })
  return sent
}
