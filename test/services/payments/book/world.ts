import path from 'node:path'
import { bridgeMigrations } from '@nexus/payments/bridge/migrations'
import type { Store } from '@nexus/runtime/database/sqlite'
import { silentLog } from '@nexus/runtime/service/log'
import { zeroAddress } from 'viem'
import { joinBook } from '../../../../services/payments/src/bridge/book/bridge.ts'
import { openDatabase } from '../../../../services/payments/src/bridge/database.ts'
import { readTemplate, type Template } from '../../../../services/payments/src/formats/template.ts'
import { orClose } from '../../../../services/payments/src/store/ledger.ts'

export type Config = Parameters<typeof joinBook>[1]

export const entry = (person: string, to: string, at = '2026-03-02T08:00:00.000Z') => ({
  person,
  name: 'Ann Moraa',
  to,
  bank: '',
  town: '',
  country: '',
  consent: 'form',
  by: 'Olive',
  at,
})

export const openOwn = (config: Config): Store => openDatabase(config, 'bridge', bridgeMigrations, silentLog)

/** The stores as a bridge opens them. */
export function join(config: Config, template: Template = readTemplate('pawapay'), own = openOwn(config)) {
  const book = orClose(own, () => joinBook({ own, account: 'seller', template, log: silentLog }, config))
  if (!book) throw new Error('the bridge is not on the book')
  return {
    ...book,
    own,
    close() {
      book.store.close()
      own.close()
    },
  }
}

export const configIn = (folder: string, databaseUrl?: string) => ({
  vault: { folder: path.join(folder, 'payees'), keyFile: path.join(folder, 'key') },
  book: databaseUrl ?? path.join(folder, 'book'),
  databaseFile: path.join(folder, 'bridge.db'),
  databaseUrl,
  accepts: [],
  chain: { chainId: 1, fiatOrders: zeroAddress },
})
