/** A restored payment service goes on only with a database that has been in use: an empty one would pay or sign everything again. */

import { inputError } from '@nexus/kit/errors'
import { isPostgresUrl, placeText } from '@nexus/runtime/database/postgres'
import { addressIn } from '@nexus/runtime/keys/keystore'
import { silentLog } from '@nexus/runtime/service/log'
import { type BridgeConfig, readBridgeConfig, readMemberConfig } from '../formats/config/bridge.ts'
import { isFenced } from '../store/fence.ts'
import { requireFirstAccount } from '../store/onchain/former-accounts.ts'
import { openDatabase } from './database.ts'
import { memberMigrations } from './member.ts'
import { bridgeMigrations } from './migrations.ts'

/** @throws NexusError `empty-database` */
export const checkBridge = (configFile: string): Promise<void> =>
  requireUsed(readBridgeConfig(configFile), 'bridge', bridgeMigrations)

/** @throws NexusError `empty-database` */
export const checkMember = (configFile: string): Promise<void> =>
  requireUsed(readMemberConfig(configFile), 'member', memberMigrations)

async function requireUsed(
  {
    account,
    databaseFile,
    ...config
  }: Pick<BridgeConfig, 'account' | 'formerAccounts' | 'databaseFile' | 'databaseUrl'>,
  service: string,
  migrations: readonly string[],
): Promise<void> {
  const databaseUrl = [config.databaseUrl, process.env['DATABASE_URL']].find(url => url && isPostgresUrl(url))
  const schema = `${service}_${requireFirstAccount(config, await addressIn(account)).toLowerCase()}`
  const store = openDatabase({ databaseFile, databaseUrl }, schema, migrations, silentLog)
  try {
    if (store.get('SELECT 1 FROM followed') || isFenced(store, databaseUrl ?? databaseFile)) return
  } finally {
    store.close()
  }
  const place = databaseUrl ? placeText(databaseUrl) : databaseFile
  throw inputError(
    'empty-database',
    `the ${service} was restored from a backup, and its database in ${place} is empty, so it could pay or sign twice: use the database that was in use last. If it is lost, see docs/how-to/backup.md`,
  )
}
