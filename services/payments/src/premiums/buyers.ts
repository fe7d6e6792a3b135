import { existsSync, readdirSync } from 'node:fs'
import type { Hex } from '@nexus/kit/canonical'
import { openVault, type Vault, type VaultEntry } from '../fiat-bridge/vault.ts'
import { personKey } from '../same-person.ts'

export type BuyerEntry = Pick<VaultEntry, 'to' | 'phone' | 'language' | 'name' | 'listedName' | 'isConfirmed'> & {
  payee: Hex
}

/** The vault, for a service that adds people to it while commands import and erase others. */
export interface Buyers extends Pick<Vault, 'add' | 'get' | 'recipientKey'> {
  /** Notices what other processes have changed. */
  refresh(): void
  /** A person's entries, oldest first. Payouts go to the last. */
  entries(person: string): readonly BuyerEntry[]
  /** The people who are paid at this number now. */
  peopleAt(phone: string): string[]
  /** An ID as the vault has it, if a spreadsheet has only respelled it. Her account follows from that spelling. */
  spelling(person: string): string
}

export function openBuyers(folder: string, keyFile: string): Buyers {
  let vault = openVault(folder, keyFile)
  let people = new Map<string, BuyerEntry[]>()
  let spellings = new Map<string, string>()
  let owners = new Map<string, Set<string>>()
  let adding = 0
  let files = new Set<string>()

  function note(payee: Hex, kept: Omit<VaultEntry, 'salt'>): void {
    const { person } = kept
    spellings.set(personKey(person), person)
    owners.set(kept.to, (owners.get(kept.to) ?? new Set<string>()).add(person))
    files.add(payee.slice(2))
    people.set(person, [...(people.get(person) ?? []).filter(entry => entry.payee !== payee), { ...kept, payee }])
  }

  return {
    get: payee => vault.get(payee),
    recipientKey: person => vault.recipientKey(person),
    entries: person => people.get(person) ?? [],
    peopleAt: phone => [...(owners.get(phone) ?? [])].filter(person => people.get(person)?.at(-1)?.to === phone),
    spelling: person => (people.has(person) ? person : (spellings.get(personKey(person)) ?? person)),
    async add(entry) {
      adding++
      try {
        const payee = await vault.add(entry)
        note(payee, entry)
        return payee
      } finally {
        adding--
      }
    },
    refresh() {
      if (adding > 0) return // its own new file would look like a change
      const names = existsSync(folder) ? readdirSync(folder).filter(name => /^[0-9a-f]{64}$/.test(name)) : []
      // A person who gets an earlier number back keeps the file, so only such a person's entries need to be read each time.
      const isSame = names.length === files.size && names.every(name => files.has(name))
      const hasSameOrder = () =>
        people.values().every(entries => {
          const times = entries.length > 1 ? entries.map(({ payee }) => vault.get(payee)?.at ?? '') : []
          return times.every((at, n) => at >= (times[n - 1] ?? ''))
        })
      if (isSame && hasSameOrder()) return
      vault = openVault(folder, keyFile)
      const all = vault.all()
      people = new Map()
      files = new Set()
      owners = new Map()
      spellings = new Map()
      for (const entry of all) note(entry.payee, entry)
    },
  }
}
