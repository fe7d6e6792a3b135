/** A book's replica in a folder: `node scripts/bench/replica.ts [POLICIES]`. */
import assert from 'node:assert/strict'
import path from 'node:path'
import type { Store } from '@nexus/runtime/database/sqlite'
import { silentLog } from '@nexus/runtime/service/log'
import { eraseFromRegister } from '../../services/payments/src/people/register/erase.ts'
import { openReplicaFiles } from '../../services/payments/src/people/replica/files.ts'
import { openReplica } from '../../services/payments/src/people/replica/replica.ts'
import { bookVault } from '../../services/payments/src/people/vault/book-vault.ts'
import { countPolicies } from '../../services/payments/src/policies/policies.ts'
import { openSharedLedger } from '../../services/payments/src/store/ledger.ts'
import { farmerId, openSeasonBook } from '../../test/services/payments/season-book.ts'
import { describeMachine } from './machine.ts'
import { inTemporaryFolder } from './usage.ts'

function measure(title: string, work: () => unknown): void {
  const before = process.cpuUsage()
  work()
  const { user, system } = process.cpuUsage(before)
  console.log(`  ${title}: ${Math.round((user + system) / 1_000)} ms of CPU`)
}

const count = Number(process.argv[2] ?? 100_000)
assert(Number.isInteger(count) && count > 0, 'give a number of policies, such as 1000')
console.log(`${describeMachine()}\n${count.toLocaleString('en')} policies`)
await inTemporaryFolder(async folder => {
  const book = await openSeasonBook(folder)
  const { store, vault } = book
  const journal = path.join(folder, 'journal')
  const empty = openSharedLedger(path.join(folder, 'empty'), vault.keyFile)
  const open = (one: Store) =>
    openReplica({ store: one, vault: bookVault(one, vault), log: silentLog }, folder, journal) ?? assert.fail()
  try {
    const replica = open(store)
    for (let n = 0; n < count;)
      store.atomically(() => {
        for (const end = Math.min(n + 1_000, count); n < end; n++) book.sell(n, 5_000, '2027-02-10')
      })
    measure('copying all', replica.flush)
    book.sell(count, 5_000, '2027-02-10')
    measure('copying one more', replica.flush)
    eraseFromRegister(store, vault, { person: farmerId(0), isTrial: false, scrub() {} })
    measure('erasing one', () => {
      while (replica.compact());
    })
    measure('a start', () => open(store))
    measure('restoring all', () => open(empty))
    assert.deepEqual([countPolicies(empty).insured, bookVault(empty, vault).size()], [count + 1, count])
    const files = openReplicaFiles(store, vault, journal)
    const bytes = files.list().reduce((sum, name) => sum + files.storage.read(name).length, 0)
    console.log(`  ${files.list().length} files, ${(bytes / 2 ** 20).toFixed(1)} MB`)
  } finally {
    empty.close()
    await book.close()
  }
})
