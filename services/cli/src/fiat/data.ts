import { inputError } from '@nexus/kit/errors'
import { findPersonNotes } from '@nexus/payments/accounts/privacy'
import { findExpired } from '@nexus/payments/payouts/expired-payees'
import { readLinks } from '@nexus/payments/people/other-books/links'
import { findDeath } from '@nexus/payments/people/payees/deaths'
import { type Erasure, eraseEntries, eraseFromRegister } from '@nexus/payments/people/register/erase'
import { eraseWithReplica } from '@nexus/payments/people/replica/replica'
import type { OpenVault } from '@nexus/payments/people/vault/vault'
import { readCorrespondence } from '@nexus/payments/policies/farmer/correspondence'
import { listRests } from '@nexus/payments/policies/local-currency/rests'
import { exportPolicies } from '@nexus/payments/policies/privacy'
import { scrub } from '@nexus/payments/store/encryption/convert'
import type { Store } from '@nexus/runtime/database/sqlite'
import { stringify } from 'viem'
import { readCutOff } from '../pay/records.ts'
import { count, lines, MAX_BYTES, people, using, writePrivate } from '../pay/shared.ts'
import type { Input } from '../shared/fields.ts'
import { readBytes, requireAbsent } from '../shared/files.ts'
import { openNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { parseAddress } from '../shared/suite.ts'
import type { eraseOptions } from './fields.ts'
import {
  openProgramme,
  openRegister,
  programmePlace,
  type VaultOptions,
  vaultOf,
  withProgramme,
  withRegister,
} from './shared.ts'

const unknown = (person: string) =>
  inputError('no-such-person', 'the vault has nobody with this ID: use the ID of the spreadsheet', {
    length: person.length,
  })

/** Writes all that the vault knows of a person. */
export async function exportPerson(id: string, options: VaultOptions & { out: string; json?: true }): Promise<void> {
  await requireAbsent(options.out)
  const vault = vaultOf(options)
  const person = vault.personListedAs?.(id) ?? id
  const death = await withRegister(options, vault, async store => store && findDeath(store, vault, person))
  const entries: object[] = vault.entries(person).map(entry => (death && !entry.isHeir ? { ...entry, death } : entry))
  const inBook = vault.isOnBook
    ? using(openProgramme(options), store => ({
        ...exportPolicies(store, person),
        ...readCorrespondence({ store, vault }, person),
        accountNotes: findPersonNotes(store, person, vault.entries(person)),
      }))
    : {}
  // What the book has of her goes with her newest entry.
  if (Object.values<unknown[]>(inBook).some(rows => rows.length > 0))
    entries.push({ person, ...entries.pop(), ...inBook })
  if (entries.length === 0) throw unknown(person)
  await writePrivate(options.out, `${stringify(entries, null, 2)}\n`)
  emit(
    options.json === true,
    { entries: entries.length, out: options.out },
    () => `${count(entries.length, 'entry', 'entries')} in ${options.out}`,
  )
}

const withErasure = <T>(
  options: Input<typeof eraseOptions>,
  vault: OpenVault,
  work: (store: Store, erasure: Erasure) => T,
): T =>
  using(openProgramme(options), store => {
    const isTrial = options.dryRun === true
    const erase = () => work(store, { isTrial, scrub: () => scrub(store, programmePlace(options)) })
    return isTrial ? erase() : eraseWithReplica(store, vault, erase, warning => console.error(`warning: ${warning}`))
  })

/** Removes all that the vault knows of a person. */
export function erasePerson(person: string, options: Input<typeof eraseOptions>): void {
  if (options.olderThan !== undefined) throw inputError('usage', 'give either an ID or --older-than')
  const vault = vaultOf(options)
  const dryRun = options.dryRun === true
  const { entries, inLists } = withErasure(options, vault, (store, erasure) =>
    eraseFromRegister(store, vault, { ...erasure, person }),
  )
  for (const { generation, folder } of readLinks(vault))
    console.error(`warning: generation ${generation} has its own book: erase this person there too (${folder})`)
  if (entries === 0) throw unknown(person)
  emit(options.json === true, { entries, dryRun, ...(inLists > 0 && { inLists }) }, () =>
    lines(
      `${dryRun ? 'Would erase' : 'Erased'} ${count(entries, 'entry', 'entries')}`,
      inLists > 0 &&
        `Lists keep ${count(inLists, 'payment')} to this person, until \`nexus pay erase\` erases their payout`,
    ),
  )
}

/** A list's JSON and its table both spell out the accounts. An address too many only keeps a person. */
async function readListed(files: readonly string[]): Promise<Set<string>> {
  const listed = new Set<string>()
  for (const file of files) {
    const accounts = Buffer.from(await readBytes(file, MAX_BYTES))
      .toString('latin1')
      .replaceAll('\0', '')
      .match(/0x[\da-f]{40}\b/gi)
    if (!accounts)
      throw inputError(
        'bad-option',
        `${file} has no accounts: give the file of \`nexus distribution create\`, or its CSV table`,
        { file },
      )
    for (const account of accounts) listed.add(account.toLowerCase())
  }
  return listed
}

/** Erases the people who were kept long enough. */
export async function eraseExpired(options: Input<typeof eraseOptions>): Promise<void> {
  const { olderThan, initiator, approver, list = [], dryRun = false } = options
  if (!olderThan || !initiator || !approver)
    throw inputError('usage', 'give the ID of a person, or --older-than with --initiator and --approver')
  if (list.length === 0 && !options.withoutLists)
    throw inputError(
      'usage',
      'the chain does not show who is insured through a list: name each that can still pay with --list, or add --without-lists',
    )
  const request = {
    before: readCutOff(olderThan).toISOString(),
    initiator: parseAddress(initiator),
    approver: parseAddress(approver),
    listed: await readListed(list),
  }
  const vault = await openRegister(options)
  const owed = new Set(using(openProgramme(options), listRests).map(({ recipientId }) => recipientId))
  const network = await openNetwork(options)
  const { expired, kept } = await withProgramme(options, store =>
    findExpired(network, vault, { ...request, owed, store }),
  )
  const { entries } = withErasure(options, vault, (store, erasure) => eraseEntries(store, vault, expired, erasure))
  const erased = new Set(expired.map(({ person }) => person)).size
  emit(options.json === true, { people: erased, entries, kept, dryRun }, () =>
    lines(
      `${dryRun ? 'Would erase' : 'Erased'} ${people(erased)}`,
      `Kept: ${kept.covered} with cover, ${kept.owed} with money owed, ${kept.recent} too recent`,
      kept.untraced > 0 &&
        `Also kept: ${people(kept.untraced)} with no cover or order on chain under these officers. Check both accounts, or erase them by ID`,
    ),
  )
}
