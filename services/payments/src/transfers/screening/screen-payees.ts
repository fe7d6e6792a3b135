/** Screens the people who have an account on chain, before they are owed anything. */
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { payeeHitFinder, REGISTER, shareChecks, toScreenable } from '../../people/register/checks.ts'
import { type Decision, requireSound } from '../../people/sanctions/decision.ts'
import { findHeldImports, keepAnswer, keepCheck, lastCheck, withoutNames } from '../../people/sanctions/records.ts'
import { screenEach } from '../../people/sanctions/screen.ts'
import type { Screening } from '../../people/sanctions/screening.ts'
import type { Vault } from '../../people/vault/types.ts'
import { openLedger } from '../../store/ledger.ts'
import { describeHit, type Hit, requireEntitled } from './hits.ts'

export type PayeeHit = Omit<Hit, 'payment'>

/** A provider has only a vault, so it works on a ledger in memory. */
async function withChecks<T>(vault: Vault, ledger: Store | undefined, work: (store: Store) => Promise<T>): Promise<T> {
  const store = ledger ?? openLedger(null)
  try {
    await shareChecks(store, vault)
    return await work(store)
  } finally {
    if (!ledger) store.close()
  }
}

/** Asks about everybody who lacks a fresh "clear". As in a list, only a person's decision ends a hit. */
export function screenPayees(vault: Vault, screening: Screening, at: string, ledger?: Store) {
  return withChecks(vault, ledger, async store => {
    const entries = vault.all()
    const findEarlier = payeeHitFinder(store)
    const found = new Map<string, PayeeHit>()
    const problems: string[] = []
    const screened = screenEach(
      store,
      entries.map(entry => ({ ...toScreenable(entry), entry })),
      {
        purpose: REGISTER,
        at,
        screening,
        // An entry keeps no listed names, and the officer needs them to judge a hit.
        findKnown({ entry }) {
          const last = entry.sanctions?.checks.at(-1)
          return last?.result === 'clear' ? { ...last, matches: [], problem: '' } : undefined
        },
        async keep(asked) {
          for (const [payee, check] of asked) {
            if (check.result !== 'hit' && findEarlier(payee.entry)) continue
            if (check.matches.length > 0) keepCheck(store, payee, REGISTER, check)
            await vault.keepSanctions(payee.entry.payee, { checks: [withoutNames(check)] })
          }
        },
      },
    )
    for await (const { payee, check } of screened) {
      if (check?.result === 'unknown' && !findEarlier(payee.entry)) problems.push(check.problem)
      if (check?.result === 'hit') found.set(payee.id, describeHit(store, payee, REGISTER, check))
    }
    const findHit = payeeHitFinder(store)
    const hits = entries.flatMap(entry => {
      const held = findHit(entry)
      const hit = held ? describeHit(store, toScreenable(entry), REGISTER, held) : found.get(entry.payee)
      return hit ? { ...hit, result: 'hit' } : []
    })
    return {
      clear: Math.max(0, entries.length - hits.length - problems.length),
      hits,
      unknown: problems.length,
      problems: [...new Set(problems)],
    }
  })
}

/** Records the answer to a person's hit, for her lists too. @throws NexusError `no-hit`, `no-reason`, `same-person`, `needs-login` */
export function decidePayee(vault: Vault, person: string, said: Decision, ledger?: Store): Promise<void> {
  return withChecks(vault, ledger, async store => {
    const findHit = payeeHitFinder(store)
    const hits = vault.all().flatMap(entry => {
      const payee = toScreenable(entry)
      if (entry.person !== person) return []
      const check = findHit(entry) ?? lastCheck(store, payee)
      // A hit that was cleared in a list can still be confirmed here.
      const matches = check ? withoutNames(check).matches : entry.sanctions?.decisions.at(-1)?.matches
      return matches ? { payee, matches, enrolledBy: entry.by } : []
    })
    if (hits.length === 0)
      throw inputError(
        'no-hit',
        'there is no hit for this ID: first check the people with a service, by `nexus fiat screen`',
        {},
      )
    store.atomically(() => {
      for (const { payee, matches, enrolledBy } of hits) {
        requireSound(said, enrolledBy)
        if (said.decision === 'cleared')
          for (const number of findHeldImports(store, payee)) requireEntitled(store, number, said, false)
        keepAnswer(store, payee, REGISTER, { ...said, matches })
      }
    })
    await shareChecks(store, vault)
  })
}
