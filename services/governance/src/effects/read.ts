/** Joins what a simulation shows with what the arguments tell. */
import type { GovernedNetwork, Named } from '../contracts.ts'
import type { DecodedCall } from '../decode.ts'
import type { Transfer } from '../money.ts'
import type { CallEffects, Change, Warning } from './effect.ts'
import { callWarnings, changesInArguments } from './from-arguments.ts'
import { namesOf } from './names.ts'
import { type Execution, simulate } from './simulate.ts'
import { effectTexts, statementText } from './text.ts'

export interface Proposed {
  calls: readonly DecodedCall[]
  money: readonly Transfer[]
}

const MAX_CHANGES = 40
/** A table of 64 payees shows each payment and each gain. */
const MAX_TABLE_CHANGES = 140

/** Effects without a simulation. */
export function effectsInArguments(
  contracts: readonly Named[],
  { calls, money }: Proposed,
  simulation: 'unavailable' | 'closed',
): CallEffects {
  const names = namesOf(contracts)
  return tidy(calls, {
    simulation,
    constitution: null,
    warnings: [
      ...(simulation === 'unavailable' ? [{ kind: 'not-simulated' } as const] : []),
      ...callWarnings(names, calls),
    ],
    changes: changesInArguments(names, calls, money),
  })
}

/** Never throws: a simulation that cannot be had is a warning, so that one decision hides no other. */
export async function readEffects(
  network: GovernedNetwork,
  contracts: readonly Named[],
  proposed: Proposed,
  prepare: () => Promise<Execution>,
): Promise<CallEffects> {
  const names = namesOf(contracts)
  const simulated = await prepare()
    .then(execution => simulate(network, names, execution))
    .catch(() => null) // the error can hold the endpoint's URL, with its key
  if (!simulated) return effectsInArguments(contracts, proposed, 'unavailable')
  const { refusals } = simulated
  const changes = simulated.changes ?? []
  // A seat that changes hands shows in the simulation. One that only gets another key is not given to its present owner.
  const promised = changesInArguments(names, proposed.calls, proposed.money).filter(
    ({ kind }) => kind !== 'seat' || !simulated.changes,
  )
  return tidy(proposed.calls, {
    simulation: refusals.length > 0 ? 'fails' : 'succeeds',
    constitution: null,
    warnings: [...refusals, ...callWarnings(names, proposed.calls)],
    changes: [...changes, ...promised.filter(one => !isShown(one, changes))],
  })
}

function isShown(promised: Change, simulated: readonly Change[]): boolean {
  const text = statementText(promised)
  return simulated.some(one => {
    const withoutOwner: Change =
      one.kind === 'allowance' ? { ...one, kind: 'promised-allowance', payer: one.owner } : one
    return statementText(withoutOwner) === text
  })
}

/** People paste a token's address in place of the payee's. A token that the manifest does not list has its address as its symbol. */
function warnOfPaidTokens(changes: readonly Change[]): Warning[] {
  const paid = changes.flatMap(change => {
    if (change.kind !== 'payment' && change.kind !== 'gain') return []
    const { account, amount } = change
    return account.name?.startsWith('Asset:') || amount.token.symbol.endsWith(`token ${account.address}`) ? account : []
  })
  const once = new Map(paid.map(account => [account.address, account]))
  return [...once.values()].slice(0, MAX_CHANGES).map(account => ({ kind: 'pays-token', account }))
}

const KINDS = Object.keys(effectTexts)

/** Sorts the changes as `effectTexts` lists them. If they are too many, each kind keeps a share, so that no flood of one hides another. */
function tidy(calls: readonly DecodedCall[], effects: CallEffects): CallEffects {
  const seen = new Map<string, number>()
  const ranked = effects.changes.map(change => {
    const rank = seen.get(change.kind) ?? 0
    seen.set(change.kind, rank + 1)
    return { change, rank }
  })
  const acting = calls.filter(({ contract }) => contract !== 'EvidenceGuard' && contract !== 'EffectsGuard')
  const isTable = acting.every(({ sentence }) => sentence?.key === 'transfer' || sentence?.key === 'spend')
  const kept = ranked.toSorted((a, b) => a.rank - b.rank).slice(0, isTable ? MAX_TABLE_CHANGES : MAX_CHANGES)
  const changes = kept.map(({ change }) => change).toSorted((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind))
  const count = ranked.length - kept.length
  return {
    ...effects,
    changes,
    warnings: [
      ...(count > 0 ? [{ kind: 'too-many', count } as const] : []),
      ...effects.warnings,
      ...warnOfPaidTokens(effects.changes),
    ],
  }
}

/** For calls that are never simulated, such as those of a break-glass transaction. */
export const warningLines = (calls: readonly DecodedCall[]): string[] =>
  callWarnings(namesOf([]), calls).map(statementText)
