/** Starts a book's replica, and may erase a person. A bucket blocks its caller, so the test that serves one runs this as a process. */
import { silentLog } from '@nexus/runtime/service/log'
import { eraseFromRegister } from '../../../../services/payments/src/people/register/erase.ts'
import { openReplicaFiles } from '../../../../services/payments/src/people/replica/files.ts'
import { openReplica } from '../../../../services/payments/src/people/replica/replica.ts'
import { bookVault } from '../../../../services/payments/src/people/vault/book-vault.ts'
import { openSharedLedger } from '../../../../services/payments/src/store/ledger.ts'

const [keyFile = '', book = '', journal = '', person] = process.argv.slice(2)
const store = openSharedLedger(book, keyFile)
const vault = bookVault(store, { folder: '', keyFile })
const replica = openReplica({ store, vault, log: silentLog }, book, journal)
if (person) eraseFromRegister(store, vault, { person, isTrial: false, scrub() {} })
while (replica?.compact());
const files = openReplicaFiles(store, vault, journal)
console.log(JSON.stringify(files.list().map(files.read)))
store.close()
