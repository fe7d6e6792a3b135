/** Which offer a list is for. A place alone can choose the wrong peril, so the officer says it while several pools are on sale. */
import { html } from '@nexus/kit/markup'
import { isHex } from 'viem'
import { listOffers, type OfferRecord } from '../../policies/offers/records.ts'
import { bookNowMs, toDay } from '../../store/calendar.ts'
import { button, type Choice } from '../forms.ts'
import type { SaleTerms } from '../lists.ts'
import { actions, type Content, card, link, quiet, text, when } from '../parts.ts'
import { requireProgramme } from '../programme.ts'
import type { Visit } from '../routes.ts'
import type { MemberList } from '../sale-lists.ts'

const BY_PLACE: Choice = ['place', "Any pool that has the row's place"]

function listOpenOffers({ store, at }: Visit): OfferRecord[] {
  const nowMs = bookNowMs(store, Date.parse(at))
  return listOffers(store).filter(({ saleEndsAt }) => nowMs < saleEndsAt * 1_000)
}

export function listOfferChoices(visit: Visit): Choice[] {
  const { offers } = requireProgramme(visit).premiums
  const open = listOpenOffers(visit)
  const pools = offers.flatMap(({ pool, name }): Choice[] => {
    const own = open.filter(one => one.pool === pool)
    const [first, second] = own
    if (!pool || !first || !second || own.length === open.length) return []
    const title = name ?? first.phases[0]?.words.en.name
    return [
      [
        pool,
        `Each row's place among ${own.length}, such as ${first.place}: ${title}, from ${toDay(first.startsAt * 1_000)}`,
      ],
    ]
  })
  const covers = open.map(({ cover, place, phases, startsAt }): Choice => {
    const name = offers.find(one => one.cover === cover)?.name ?? `${place}, ${phases[0]?.words.en.name}`
    return [cover, `${name}, from ${toDay(startsAt * 1_000)}`]
  })
  return [...pools, ...covers]
}

const listAnswers = (visit: Visit): Choice[] => [...listOfferChoices(visit), BY_PLACE]
const answerOf = ({ terms }: MemberList): string => terms.cover ?? (terms.isByPlace ? BY_PLACE[0] : '')

export const needsOffer = (visit: Visit, list: MemberList): boolean =>
  answerOf(list) === '' && new Set(listOpenOffers(visit).map(({ pool }) => pool)).size > 1

export const offerCard = (visit: Visit, list: MemberList): Content =>
  card('Which offer is this list for?', [
    quiet('A bought cover cannot be moved to another offer.'),
    visit.forms.form(
      `/sell/${list.number}/offer`,
      visit.forms.select('cover', 'Offer', [['', 'Choose one'], ...listAnswers(visit)], { value: answerOf(list) }),
      actions(button('Continue', true)),
    ),
  ])

export function readOfferAnswer(visit: Visit, { terms }: MemberList): SaleTerms {
  const answer = visit.sent.oneOf(
    'cover',
    listAnswers(visit).map(([value]) => value),
    'an offer',
  )
  return { ...terms, cover: isHex(answer) ? answer : undefined, isByPlace: !isHex(answer) }
}

/** The officer's choice, for the page on which she sells. */
export function chosenOffer(visit: Visit, list: MemberList): Content {
  const [, label = ''] = listAnswers(visit).find(([value]) => value === answerOf(list)) ?? []
  return when(label, () => html`<p>Offer: ${text(label)}. ${link(`/sell/${list.number}/offer`, 'Choose another')}</p>`)
}
