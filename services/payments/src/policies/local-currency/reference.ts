/**
 * An order pays one offer, and must name it on chain: a restored book, and a stranger, have nothing else to go by. The contract has no field for that. But
 * the time to answer is given in days, so it is shortened by as many seconds as the offer's reference. Both officers sign that.
 */
import { DAY } from '@nexus/kit/time'

export const answerSecondsWith = (reference: number, answerSeconds: number): number =>
  Math.ceil(answerSeconds / DAY) * DAY - reference

/** References need to differ only among the offers of one account. */
export const nextReference = (offers: number): number => (offers % (DAY - 1)) + 1
