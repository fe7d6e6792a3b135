import { readDocument } from '@nexus/actions/documents'
import type { Readable } from '@nexus/actions/reading'
import type { CoverParameter } from '@nexus/evidence/packs/clause-rules'
import {
  describeWording,
  type ParameterValue,
  type WordingDescription,
  type WordingFacts,
} from '@nexus/evidence/wording/describe'
import { formulaId } from '@nexus/kit/formula'
import { isHash } from 'viem'
import type { OfferDescription } from '../onchain/pools/describe-offer.ts'
import type { OfferTerms } from '../onchain/pools/pool-terms.ts'
import { readOpening } from '../onchain/pools/read.ts'
import { readFeedSetting } from './select.ts'

/** A stranger's wording could repeat a long setting thousands of times. */
const MAX_SETTING_CHARACTERS = 200

/** The clauses of a cover, each with the rule that enforces it. Null if it has no checked document that names a wording. */
export async function readCoverWording(network: Readable, offer: OfferDescription): Promise<WordingDescription | null> {
  const hash = offer.untrustedDocument?.wordingHash ?? ''
  if (!isHash(hash)) return null
  const [bytes, opening] = await Promise.all([readDocument(network, hash), readOpening(network, offer.pool.poolId)])
  const terms = opening.terms.offers[offer.offer]
  if (!terms) throw new Error(`pool ${offer.pool.poolId} was opened without offer ${offer.offer}`)
  return describeWording('cover', hash, bytes, toFacts(offer, terms))
}

function toFacts({ parts, pool, cancellationEndsAt }: OfferDescription, terms: OfferTerms): WordingFacts {
  const parameters: Record<string, ParameterValue[]> = {
    'offer.from': [{ kind: 'time', value: terms.from }],
    'offer.to': [{ kind: 'time', value: terms.to }],
    'offer.waitingSeconds': [{ kind: 'seconds', value: terms.waitingSeconds }],
    'offer.premiumPpm': [{ kind: 'ppm', value: terms.premiumPpm }],
    'offer.subsidyBps': [{ kind: 'ppm', value: terms.subsidyBps * 100 }],
    'offer.cancelFeeBps': [{ kind: 'ppm', value: terms.cancelFeeBps * 100 }],
    'pool.paysDuringDispute': [{ kind: 'text', value: `${pool.paysDuringDispute}` }],
    'product.feedId': parts.map(part => ({ kind: 'text', value: part.feedId })),
    'product.formulaId': parts.map(part => ({ kind: 'text', value: formulaId(part.formula) })),
    'product.minEql': parts.map(part => ({ kind: 'text', value: `${part.minEql}` })),
    'product.reportSeconds': parts.map(part => ({ kind: 'seconds', value: part.reportSeconds })),
  } satisfies Record<CoverParameter, ParameterValue[]>

  function readSettings(name: string): ParameterValue[] {
    const settings = parts.map(({ untrusted }) => readFeedSetting(untrusted?.feed, name))
    return settings.every(one => one !== null) ? settings.map(one => ({ kind: 'text', value: shorten(one) })) : []
  }

  return {
    conditions: {
      cancellable: cancellationEndsAt !== null,
      'not-cancellable': cancellationEndsAt === null,
      subsidised: terms.subsidyBps > 0,
      'pays-during-dispute': pool.paysDuringDispute,
    },
    values(name) {
      const values = parameters[name] ?? readSettings(name)
      return values.every(({ value }) => value === values[0]?.value) ? values.slice(0, 1) : values
    },
  }
}

const shorten = (text: string): string =>
  text.length > MAX_SETTING_CHARACTERS ? `${text.slice(0, MAX_SETTING_CHARACTERS)}…` : text
