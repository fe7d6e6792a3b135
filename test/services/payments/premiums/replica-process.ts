/** Starts a book's replica, and may erase a person. A bucket blocks its caller, so the test that serves one runs this as a process. */
import { silentLog } from '@nexus/runtime/log'
import { bookVault } from '../../../../services/payments/src/book/people.ts'
import { openReplicaFiles } from '../../../../services/payments/src/book/replica/files.ts'
import { openReplica } from '../../../../services/payments/src/book/replica/replica.ts'
import { openSharedLedger } from '../../../../services/payments/src/ledger.ts'
import { eraseFromRegister } from '../../../../services/payments/src/register/erase.ts'

const [keyFile = '', book = '', journal = '', person] = process.argv.slice(2)
const store = openSharedLedger(book, keyFile)
const vault = bookVault(store, { folder: '', keyFile })
const replica = openReplica({ store, vault, log: silentLog }, book, journal)
if (person) eraseFromRegister(store, vault, { person, isTrial: false, scrub() {} })
while (replica?.compact());
const files = openReplicaFiles(store, vault, journal)
console.log(JSON.stringify(files.list().map(files.read)))
store.close()
