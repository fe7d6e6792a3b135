import { printable } from '@nexus/kit/printable'
import type { OfferSummary } from '@nexus/lib/directory/types'
import type { Hex } from 'viem'
import { short } from '../words/formats.ts'

export const offerName = ({ untrustedDocument, untrusted, coverId }: OfferSummary): string =>
  printable(untrustedDocument?.name ?? untrusted?.place ?? short(coverId))

export const isPlan = ({ untrusted }: OfferSummary): boolean => untrusted?.feed.model === 'plan'

/** The page on which people buy. */
export const coverUrl = (coverId: Hex): string => `${location.origin}${location.pathname}#/cover/${coverId}`
