import type { OfferSummary } from '@nexus/lib/directory/types'
import type { Hex } from 'viem'

export const isPlan = ({ untrusted }: OfferSummary): boolean => untrusted?.feed.model === 'plan'

/** The page on which people buy. */
export const coverUrl = (coverId: Hex): string => `${location.origin}${location.pathname}#/cover/${coverId}`
