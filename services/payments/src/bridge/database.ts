import { existsSync } from 'node:fs'
import { ExitCode, inputError } from '@nexus/kit/errors'
import { openPostgres, placeText } from '@nexus/runtime/database/postgres'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import type { Log } from '@nexus/runtime/service/log'

/**
 * The database of a service, which it has alone: a second process with one account would use its numbers of transactions again. In PostgreSQL, another
 * process that is started for the same account ends with `store-in-use` until the first one is gone, and can then take its place on any computer.
 */
export function openDatabase(
  { databaseFile, databaseUrl }: { databaseFile: string; databaseUrl?: string | undefined },
  schema: string,
  migrations: readonly string[],
  log: Log,
): Store {
  if (databaseUrl === undefined) return openStore(databaseFile, migrations)
  // An empty database would hand out payments again.
  if (existsSync(databaseFile))
    throw inputError(
      'which-database',
      `there is a database in ${databaseFile}, and another in ${placeText(databaseUrl)}: use the first without DATABASE_URL, or move the file away if nothing in it is open`,
      { databaseFile },
    )
  return openPostgres(databaseUrl, `nexus_${schema}`, migrations, {
    isAlone: true,
    onTakenOver(message) {
      log.error({}, message)
      process.exit(ExitCode.tryAgain)
    },
  })
}
