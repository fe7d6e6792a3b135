/** Takes a vault and its orders into a ledger, and dies by SIGKILL right after the second write of one kind. */

import { connect } from '@nexus/lib/connect'
import { followOrders } from '@nexus/payments/payouts/follow'
import { shareChecks } from '@nexus/payments/people/register/checks'
import { syncRegister } from '@nexus/payments/people/register/sync'
import { openVault } from '@nexus/payments/people/vault/vault'
import { openLedger } from '@nexus/payments/store/ledger'
import { createClient, http } from 'viem'

const { url, manifest, files, ledger, keyFile, fatal } = JSON.parse(process.argv[2] ?? '')
const store = openLedger(ledger, { keyFile })
const vault = openVault(files.folder, files.keyFile)
let writes = 0
function count(write: string): void {
  if (write.startsWith(fatal) && ++writes === 2) process.kill(process.pid, 'SIGKILL')
}
const { run } = store
store.run = (sql, ...values) => {
  const done = run(sql, ...values)
  count(sql)
  return done
}
const { keepName } = vault
vault.keepName = (payee, found) => keepName(payee, found).then(() => count('vault'))
const network = await connect(createClient({ transport: http(url) }), manifest)
await syncRegister(store, vault)
await followOrders({ store, vault, network }, new Date().toISOString())
await shareChecks(store, vault)
