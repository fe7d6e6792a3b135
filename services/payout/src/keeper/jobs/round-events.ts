import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import type { Hex } from '@nexus/kit/canonical'
import { type EventLog, eventsOf, type Source, sourceOf } from '../tasks/job.ts'
import { lower } from './tokens.ts'

export const ROUND = 'round'

export interface Gift {
  projectId: number
  contributor: string
  token: number
}

/** What a round's events say about who may be owed money. Its state decides. */
export interface RoundHistory {
  isOpened: boolean
  /** Donations that were not refunded. */
  gifts: Map<string, Gift>
  /** Accounts that were struck, and have not registered again. */
  removed: Set<string>
  /** "project token" that was ever given to, and that was paid out. */
  given: Set<string>
  collected: Set<string>
  /** Those that were not refunded since the last forfeit, which can go to them too. */
  funders: Set<string>
  forfeits: number
  /** Payments that the token refused. */
  owed: Map<string, { token: string; to: string }>
}

const factoryEvents = eventsOf(roundFactoryAbi, 'RoundOpened')
const roundEvents = eventsOf(
  quadraticRoundAbi,
  'Contributed',
  'ContributionRefunded',
  'ContributedPaid',
  'PersonStruck',
  'PersonRegistered',
  'PoolFunded',
  'PoolRefunded',
  'PaymentOwed',
  'OwedPaid',
  'MilestonesForfeited',
  // These only wake the round.
  'RoundMatched',
  'RoundCancelled',
  'MilestoneReleased',
  'HoldEnded',
  'RecipientChanged',
  'RecipientRejected',
)

function valuesOf({ eventName, args }: EventLog<typeof roundEvents>): string[] {
  switch (eventName) {
    case 'Contributed':
      // The word of Gift.sol: project at bit 224, token at bit 112, assets below. One call can name a project twice.
      return [
        ...new Map(
          args.gifts.map(word => {
            const gift = `${word >> 224n} ${(word >> 112n) & 0xffn} ${args.contributor}`
            return [gift, `${BigInt.asUintN(112, word) > 0n ? 'given' : 'taken'} ${gift}`]
          }),
        ).values(),
      ]
    case 'ContributionRefunded':
      return [`taken ${args.projectId} ${args.token} ${args.contributor}`]
    case 'ContributedPaid':
      return [`collected ${args.projectId} ${args.token}`]
    case 'PersonStruck':
      return [`removed ${args.account}`]
    case 'PersonRegistered':
      return [`registered ${args.account}`]
    case 'PoolFunded':
      return [`funded ${args.funder}`]
    case 'PoolRefunded':
      return [`refunded ${args.funder}`]
    case 'MilestonesForfeited':
      return ['forfeited']
    case 'PaymentOwed':
      return [`owed ${args.token} ${args.to}`]
    case 'OwedPaid':
      return [`repaid ${args.token} ${args.from}`]
    default:
      return ['']
  }
}

export function readRoundHistory(values: readonly string[]): RoundHistory {
  const history: RoundHistory = {
    isOpened: false,
    gifts: new Map(),
    removed: new Set(),
    given: new Set(),
    collected: new Set(),
    funders: new Set(),
    forfeits: 0,
    owed: new Map(),
  }
  const everFunded = new Set<string>()
  for (const value of values) {
    const [what, a = '', b = '', c = ''] = value.split(' ')
    if (what === 'opened') history.isOpened = true
    else if (what === 'given') {
      history.gifts.set(`${a} ${b} ${c}`, { projectId: Number(a), token: Number(b), contributor: c })
      history.given.add(`${a} ${b}`)
    } else if (what === 'taken') history.gifts.delete(`${a} ${b} ${c}`)
    else if (what === 'collected') history.collected.add(`${a} ${b}`)
    else if (what === 'removed') history.removed.add(a)
    else if (what === 'registered') history.removed.delete(a)
    else if (what === 'funded') {
      history.funders.add(a)
      everFunded.add(a)
    } else if (what === 'forfeited') {
      history.funders = new Set(everFunded)
      history.forfeits++
    } else if (what === 'refunded') history.funders.delete(a)
    else if (what === 'owed') history.owed.set(`${a} ${b}`, { token: a, to: b })
    else if (what === 'repaid') history.owed.delete(`${a} ${b}`)
  }
  return history
}

/** The factory's events, and those of each round that it has opened. */
export function roundSources(factory: Hex, known: () => readonly string[]): Source[] {
  const ofRounds = {
    ...sourceOf('rounds', factory, roundEvents, log =>
      valuesOf(log).map(value => ({ kind: ROUND, id: lower(log.address), value })),
    ),
    addresses: () => known().map(lower),
  }
  const ofFactory = {
    ...sourceOf('round-factory', factory, factoryEvents, ({ args }) => [
      { kind: ROUND, id: lower(args.round), value: 'opened' },
    ]),
    // Its only event is RoundOpened.
    announces: (log: EventLog) => ({ source: ofRounds.name, address: lower((log.args as { round: Hex }).round) }),
  }
  return [ofFactory, ofRounds]
}
