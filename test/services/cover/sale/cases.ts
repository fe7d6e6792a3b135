import type { FindingCode } from '@nexus/cover/sale/findings'

export interface Case {
  name: string
  /** Its offer in `market.ts`. */
  offer:
    | 'sound'
    | 'unread'
    | 'capped'
    | 'basket'
    | 'patchy'
    | 'instant'
    | 'plan'
    | 'unpaid'
    | 'lake'
    | 'late'
    | 'empty'
    | 'negative'
    | 'unreachable'
    | 'brief'
    | 'heat'
  finding: FindingCode | null
  refusedBy: 'nobody' | 'all'
}

const ofOffers: Case[] = [
  { name: 'a sound offer, whose feed is capped at its own level', offer: 'sound', finding: null, refusedBy: 'nobody' },
  { name: 'a dataset that no operator reads', offer: 'unread', finding: 'not-measured', refusedBy: 'all' },
  { name: "a feed capped below the offer's level", offer: 'capped', finding: 'feed-capped', refusedBy: 'all' },
  { name: 'a basket whose last part is capped', offer: 'basket', finding: 'feed-capped', refusedBy: 'all' },
  {
    name: 'a quorum that needs a silent operator',
    offer: 'patchy',
    finding: 'measurement-unknown',
    refusedBy: 'nobody',
  },
  { name: 'a rule that pays 0 %', offer: 'empty', finding: 'never-pays', refusedBy: 'all' },
  { name: 'no waiting period', offer: 'instant', finding: 'no-waiting-period', refusedBy: 'nobody' },
]

export const openingCases: Case[] = [
  ...ofOffers,
  { name: 'a payout under 0 mm', offer: 'negative', finding: 'never-pays', refusedBy: 'all' },
  { name: 'a trigger of 11 hot days in 10', offer: 'unreachable', finding: 'trigger-unreachable', refusedBy: 'all' },
  { name: 'a wait of 14 seconds', offer: 'brief', finding: 'no-waiting-period', refusedBy: 'nobody' },
  { name: 'a sale that ends before it begins', offer: 'late', finding: 'too-late', refusedBy: 'all' },
]

export const saleCases: Case[] = [
  ...ofOffers,
  { name: 'a plan beyond the bonds', offer: 'plan', finding: 'plans-exceed-bonds', refusedBy: 'all' },
  { name: "a pool without the author's share", offer: 'unpaid', finding: 'author-unpaid', refusedBy: 'all' },
  { name: 'a suspended pack', offer: 'lake', finding: 'pack-suspended', refusedBy: 'all' },
  { name: 'a suspended model, whose feed nobody linked', offer: 'heat', finding: 'recalled', refusedBy: 'all' },
]
