import { existsSync } from 'node:fs'
import { openCalls } from '@nexus/runtime/sender/calls'
import type { Clock } from '@nexus/runtime/service/clock'
import type { Frame } from '@nexus/runtime/service/frame'
import type { Log } from '@nexus/runtime/service/log'
import type { Hex } from 'viem'
import type { BridgeConfig } from '../formats/config/bridge.ts'
import type { Template } from '../formats/template.ts'
import { openReplica } from '../people/replica/replica.ts'
import { recipientKeys } from '../people/vault/entry.ts'
import { createVaultKey, openVault } from '../people/vault/vault.ts'
import { openBridgeJournal } from '../policies/journal.ts'
import { openSeals } from '../policies/seals.ts'
import { orClose } from '../store/ledger.ts'
import { joinBook } from './book/bridge.ts'
import { createLossCheck } from './book/outdated.ts'
import { openBookCalls } from './book/sender.ts'
import { openDatabase } from './database.ts'
import { bridgeMigrations } from './migrations.ts'

interface Deps {
  address: Hex
  template: Template
  clock: Clock
  log: Log
}

/** What a bridge keeps. Only the bridge writes `own`. `store` is the programme's book, which others write too; without a book, both are one database. */
export function openStores(
  { keep }: Pick<Frame, 'keep'>,
  config: BridgeConfig,
  { address, template, clock, log }: Deps,
) {
  const { chainId, fiatOrders } = config.chain
  // A new book needs a key before its first people. A key that is missing beside an old vault is an error.
  if ((config.premiums || config.book) && !existsSync(config.vault.keyFile) && !existsSync(config.vault.folder))
    createVaultKey(config.vault.keyFile)
  const journalSecret = recipientKeys(config.vault.keyFile)(`\0journal ${chainId} ${fiatOrders} ${address}`)
  const own = openDatabase(config, `bridge_${address.toLowerCase()}`, bridgeMigrations, log)
  const joined = orClose(own, () => joinBook({ own, account: address, template, log }, config))
  if (joined) keep('sender', own)
  const store = keep('database', openBridgeJournal(joined?.store ?? own, config, journalSecret, log))
  const vault = joined?.vault ?? openVault(config.vault.folder, config.vault.keyFile)
  const replica = joined && openReplica({ store, vault, log }, joined.place, config.journal)
  if (replica) keep('replica', replica)
  const describeLoss = joined && createLossCheck(own, store)
  const calls = joined ? openBookCalls(own, store, clock.nowMs()) : openCalls(own)
  const { premiums } = config
  const seals = joined && premiums && openSeals(own, store)

  return { own, store, vault, terms: joined?.terms, calls, seals, replica, describeLoss }
}
export type Stores = ReturnType<typeof openStores>
