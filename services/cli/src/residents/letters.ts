import { lettersPage, lettersTable, listLetters, parseSite } from '@nexus/funding/residents/letters'
import { writePrivate } from '@nexus/funding/residents/open'
import { planReplacement, readLetterUsers, readRoll, requireEntry } from '@nexus/funding/residents/roll'
import { spreadsheetLines } from '@nexus/kit/csv'
import { inputError } from '@nexus/kit/errors'
import { flag, optional, optionalList, required } from '../shared/fields.ts'
import { readDocument, requireAbsent } from '../shared/files.ts'
import { rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { transaction } from '../shared/transaction.ts'
import {
  EXAMPLE_REGISTER,
  listArgument,
  listOptions,
  parseCount,
  parsePerson,
  readList,
  readSecret,
  registerArgument,
  secretOption,
} from './files.ts'

export const letters = query({
  description: 'Write a letter for each resident who has not used hers. Writing one again gives the same code.',
  example: `${EXAMPLE_REGISTER} residents.xlsx --site https://delta.example --out letters.html`,
  args: { register: registerArgument, list: listArgument },
  options: {
    site: required('url', 'Address of your web pages', parseSite),
    out: required('file', 'New file: .html to print, or .csv for a mail merge'),
    after: optional('n', 'Only residents who were enrolled after letter n', parseCount),
    person: optionalList('number', 'Only these persons', parsePerson),
    text: optional('file', "The letter's wording, as plain text in any language"),
    ...listOptions,
    nameColumn: optional('name', 'Column of names, if it is called something else'),
    addressColumn: optional('name', 'Column of postal addresses, if it is called something else'),
  },
  async read(input, network) {
    const { out, site, person: only, after = 0 } = input
    if (!/\.(html|csv)$/i.test(out)) throw inputError('usage', `invalid --out "${out}": expected .html or .csv`)
    await requireAbsent(out)
    const residents = (await readList(input)).residents.filter(({ person }) => only?.includes(person) ?? true)
    const roll = await readRoll(network, input.register, await readSecret(input.secret))
    for (const person of only ?? []) {
      if (!residents.some(one => one.person === person))
        throw inputError('not-resident', `${input.list} has no person ${person}`)
      if (requireEntry(roll, person).isLetterUsed)
        throw inputError(
          'letter-used',
          `person ${person} has used her letter: run \`nexus residents replace-letter\` first`,
        )
    }
    const written = listLetters(roll, residents, site).filter(({ id }) => id > after)
    const text = input.text === undefined ? undefined : await readDocument(input.text)
    await writePrivate(out, /csv$/i.test(out) ? [lettersTable(written)] : lettersPage(written, site, text))
    const withoutAddress = written.filter(({ address }) => address.length === 0).length
    const withoutName = written.filter(({ name }) => name === '').length
    return {
      file: out,
      letters: written.length,
      withoutName,
      withoutAddress,
      lastLetter: roll.register.counts.enrolled,
    }
  },
  text: ({ file, letters: count, withoutName, withoutAddress, lastLetter }, { person }) =>
    [
      `Letters in ${file}: ${count}. Whoever reads a code can vote with it, so delete the file after printing.`,
      ...(withoutName > 0 ? [`Letters without a name: ${withoutName}. See --name-column.`] : []),
      ...(withoutAddress > 0 ? [`Letters without an address: ${withoutAddress}. See --address-column.`] : []),
      ...(person ? [] : [`For later newcomers, add --after ${lastLetter}.`]),
    ].join('\n'),
})

export const replaceLetter = transaction({
  description:
    'Give a resident a new code, after she lost her letter or phone. It moves her vote, never her money. Only the clerk can.',
  example: `${EXAMPLE_REGISTER} 1042`,
  args: { register: registerArgument, person: required('person', 'Her number in your list', parsePerson) },
  options: { again: flag('Also replace a replacement that she has not used'), ...secretOption },
  async plan({ register, person, again, secret }, { network }) {
    const { calls, id, account } = planReplacement(
      await readRoll(network, register, await readSecret(secret)),
      person,
      again,
    )
    const title =
      calls.length > 0 ? 'Replace a letter' : 'She has not used her last replacement. If that is lost too, add --again'
    return {
      calls,
      effects: { register, person, id, account },
      text: rows(title, [
        ['person', `${person} (letter ${id})`],
        ['old account', account ? `${account} stops voting, and keeps its money and cover` : 'none'],
        ['next', `print it: nexus residents letters … --person ${person}`],
      ]),
    }
  },
})

export const accounts = query({
  description: 'List the accounts of the residents who have used their letters, as CSV, for example to insure them',
  example: `${EXAMPLE_REGISTER} residents.xlsx`,
  args: { register: registerArgument, list: listArgument },
  options: listOptions,
  async read(input, network) {
    const { residents } = await readList(input)
    const roll = await readRoll(network, input.register, await readSecret(input.secret))
    const users = await readLetterUsers(network, input.register)
    const linked = residents.flatMap(({ person }) => {
      const { id, account, replacements } = requireEntry(roll, person)
      const earlierAccounts = [...(users.get(id) ?? [])].filter(one => one !== account)
      return account ? { person, account, replacements, earlierAccounts } : []
    })
    return { accounts: linked, withoutAccount: residents.length - linked.length }
  },
  text: result =>
    spreadsheetLines([
      ['person', 'account', 'letters replaced', 'earlier accounts'],
      ...result.accounts.map(one => [one.person, one.account, `${one.replacements}`, one.earlierAccounts.join(' ')]),
    ]).trimEnd(),
})
