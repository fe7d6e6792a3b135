import { askNames } from '@nexus/payments/formats/name-check'
import { shareChecks } from '@nexus/payments/people/register/checks'
import { openLink, readConnection } from '@nexus/payments/transfers/connections/connection'
import { tellNames } from '../pay/check.ts'
import { requireAbsent } from '../shared/files.ts'
import { newestOf, openRegister, type VaultOptions, withChecksLedger } from './shared.ts'

/** Asks a bank for the names of the people in the vault. Who was answered clearly is not asked again. */
export async function checkPayees(
  options: VaultOptions & { connection: string; out?: string; ledger?: string; json?: true },
): Promise<void> {
  const vault = await openRegister(options)
  if (options.out) await requireAbsent(options.out)
  const connection = readConnection(options.connection)
  const read = async () => {
    await withChecksLedger(options, store => shareChecks(store, vault))
    return newestOf(vault).map(entry => ({ ...entry, found: entry.nameCheck }))
  }
  const payees = await read()
  await askNames(openLink(connection, '.'), payees, ({ payee }, found) => vault.keepName(payee, found))
  await tellNames(await read(), options, 'Next: nexus fiat order')
}
