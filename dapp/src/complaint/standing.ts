import { sumAssets } from '@nexus/kit/bigint'
import * as formats from '../words/formats.ts'
import type { Complaint } from './read.ts'
import type { ComplaintWords } from './words.ts'

/** A ruling in words, such as "750 nxUSD for the person who complained". */
export function rulingText({ say, locale }: ComplaintWords, { ruling, awardedAssets, asset }: Complaint): string {
  if (!ruling?.upheld) return say('ruling.rejected')
  const money = awardedAssets > 0n
  const orders = ruling.remedies.map(remedy => say(`remedy.${remedy}`))
  return [
    money ? say('ruling.money', { amount: formats.amount(locale, awardedAssets, asset) }) : say('ruling.no-money'),
    ...(orders.length > 0 ? [say('ruling.orders', { orders: new Intl.ListFormat(locale).format(orders) })] : []),
  ].join(' ')
}

/** What a closed complaint has paid, and what is still due until when. Nothing is said to be sent before it was. */
function listMoneyTexts({ say, locale }: ComplaintWords, { money, asset }: Complaint): string[] {
  if (!money) return []
  const { sentAssets, readyAssets, lapsedAssets, unpaid, deposit, appeal, transfers } = money
  const of = (assets: bigint) => ({ amount: formats.amount(locale, assets, asset) })
  const texts = [
    sentAssets > 0n && say('money.sent', of(sentAssets)),
    ...(['respondent', 'commons'] as const).map(payer => {
      const assets = sumAssets(transfers.filter(({ source }) => source === payer))
      return assets > 0n && say(`money.from-${payer}`, of(assets))
    }),
    readyAssets > 0n && say('money.ready', of(readyAssets)),
    unpaid &&
      say(unpaid.reason === 'missed' ? 'money.missed' : 'money.due', {
        ...of(unpaid.assets),
        time: formats.moment(locale, unpaid.until),
      }),
    lapsedAssets > 0n && say('money.lapsed', of(lapsedAssets)),
    deposit && say(`deposit.${deposit.state}`, of(deposit.assets)),
    appeal && say(`appeal-deposit.${appeal.state}`, of(appeal.assets)),
  ]
  return texts.flatMap(text => text || [])
}

/** Where a complaint stands, and who has to act until when. */
export function standing(words: ComplaintWords, complaint: Complaint): { title: string; lead: string } {
  const { say, locale } = words
  const { view, progress, awardedAssets, asset } = complaint
  const { state, outcome, deadline } = view
  const ruling = rulingText(words, complaint)
  if (state === 'closed' || state === 'none') {
    const amount = formats.amount(locale, awardedAssets, asset)
    const title = say(`case.${outcome === 'none' ? 'unheard' : outcome}`, { amount, ruling })
    const end = say(outcome === 'unheard' ? 'case.unheard-text' : 'case.over')
    return { title, lead: [end, ...listMoneyTexts(words, complaint)].join(' ') }
  }
  const title = say(`case.${state}`, { ruling })
  if (progress.isLate || progress.isReady)
    return state === 'appealable'
      ? { title, lead: say('case.unopposed-text') }
      : { title: say('case.waits'), lead: say('case.waits-text') }
  return { title, lead: say(`case.${state}-text`, { time: formats.moment(locale, deadline) }) }
}
