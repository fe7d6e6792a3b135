import { inputError } from '@nexus/kit/errors'
import { scrub } from '@nexus/payments/encryption/convert'
import { eraseFromRegister } from '@nexus/payments/register/erase'
import { count, folderOf, lines, using, writePrivate } from '../pay/shared.ts'
import { requireAbsent } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import { openProgramme, type VaultOptions, vaultOf } from './shared.ts'

const unknown = (person: string) =>
  inputError('no-such-person', 'the vault has nobody with this ID: use the ID of the spreadsheet', {
    length: person.length,
  })

/** Writes all that the vault knows of a person. */
export async function exportPerson(
  person: string,
  options: VaultOptions & { out: string; json?: true },
): Promise<void> {
  await requireAbsent(options.out)
  const entries = vaultOf(options)
    .all()
    .filter(one => one.person === person)
  if (entries.length === 0) throw unknown(person)
  await writePrivate(options.out, `${JSON.stringify(entries, null, 2)}\n`)
  emit(
    options.json === true,
    { entries: entries.length, out: options.out },
    () => `${count(entries.length, 'entry', 'entries')} in ${options.out}`,
  )
}

/** Removes all that the vault knows of a person. */
export function erasePerson(
  person: string,
  options: VaultOptions & { dryRun?: true; ledger?: string; json?: true },
): void {
  const vault = vaultOf(options)
  const dryRun = options.dryRun === true
  const { entries, inLists } = using(openProgramme(options), store =>
    eraseFromRegister(store, vault, { person, isTrial: dryRun, scrub: () => scrub(store, folderOf(options)) }),
  )
  if (entries === 0) throw unknown(person)
  emit(options.json === true, { entries, dryRun, ...(inLists > 0 && { inLists }) }, () =>
    lines(
      `${dryRun ? 'Would erase' : 'Erased'} ${count(entries, 'entry', 'entries')}`,
      inLists > 0 &&
        `Lists keep ${count(inLists, 'payment')} to this person, until \`nexus pay erase\` erases their payout`,
    ),
  )
}
