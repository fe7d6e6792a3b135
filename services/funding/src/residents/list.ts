import { Refusal } from '@nexus/kit/refusal'
import { orByInput } from '@nexus/kit/remedies'
import { askOnce } from '@nexus/kit/tables/ask-once'
import { isId } from '@nexus/kit/tables/extent'
import { type ListOptions, type ListRow, openList } from '@nexus/kit/tables/list'
import { COLUMNS, MAX_RESIDENTS, plainPerson } from '../residents.ts'
import { createDuplicateCheck } from './duplicates.ts'

/** A row of the city's register. None of it goes on chain. */
export interface ListedResident {
  /** Her number in the register. It must be the same in every later list. */
  person: string
  name: string
  /** Lines of the postal address. */
  address: string[]
}

export interface RegisterListOptions extends ListOptions {
  personColumn?: string | undefined
  nameColumn?: string | undefined
  addressColumn?: string | undefined
}

const PERSON_HEADINGS = ['person', 'register number', 'resident no', 'national id', ...COLUMNS.person]
const HOUSEHOLD_HEADINGS = ['household id', 'household number', 'household no', 'hh id']
const CARD_HEADINGS = ['id no', 'id no.', 'id number'].flatMap(name => [name, `national ${name}`])

/** Reads the register as offices save it. A household's number counts only where no sheet has one for persons. @throws Refusal */
export const readRegisterList = (bytes: Uint8Array, options: RegisterListOptions = {}) =>
  askOnce(options, one => readTable(bytes, one))

function readTable(bytes: Uint8Array, options: RegisterListOptions) {
  for (const headings of [PERSON_HEADINGS, [...PERSON_HEADINGS, ...HOUSEHOLD_HEADINGS]])
    try {
      return readByHeadings(bytes, headings, options)
    } catch (error) {
      if (!(error instanceof Refusal) || error.code !== 'no-column') throw error
    }
  // These come last: a list that was loaded by another column must keep its residents' codes.
  return readByHeadings(bytes, [...PERSON_HEADINGS, ...HOUSEHOLD_HEADINGS, ...CARD_HEADINGS], options)
}

const hasPayee = ({ cell }: ListRow<string>): boolean => isId(cell('person'))

function readByHeadings(bytes: Uint8Array, personHeadings: readonly string[], options: RegisterListOptions) {
  const columns = {
    person: {
      names: personHeadings,
      chosen: options.personColumn,
      ifMissing: 'no column of persons: call it "person" in the header',
      remedies: [orByInput('name it with', 'personColumn')],
    },
    name: optionalColumn(['name', 'full name'], options.nameColumn),
    firstName: { names: ['first name', 'given name', 'forename'] },
    lastName: { names: ['last name', 'family name', 'surname'] },
    address: optionalColumn(['address', 'postal address', 'street address', 'street'], options.addressColumn),
    house: { names: ['house number', 'house no', 'street number'] },
    postcode: { names: ['postcode', 'postal code', 'zip', 'zip code'] },
    town: { names: ['city', 'town', 'village'] },
  }
  const residents: ListedResident[] = []
  const lines = new Map<string, number>()
  const checkDuplicate = createDuplicateCheck(options)
  const { header, readRows } = openList(
    bytes,
    { noun: 'residents', maxRows: MAX_RESIDENTS, columns, readsStatuses: true, hasPayee },
    options,
  )
  readRows(({ cell, line }) => {
    const person = plainPerson(cell('person'), line)
    const unspaced = person.replaceAll(' ', '').replace(/^0+(?=\d+$)/, '')
    const before = lines.get(unspaced)
    if (before !== undefined)
      throw new Refusal(
        'duplicate-person',
        `line ${line}: the person is also on line ${before}: remove one of the rows`,
        { line },
      )
    lines.set(unspaced, line)
    const words = (...names: (keyof typeof columns)[]) => names.map(cell).join(' ').trim()
    const address = [...words('address', 'house').split(/\r?\n/), words('postcode', 'town')].filter(Boolean)
    const name =
      cell('firstName') && cell('lastName') ? words('firstName', 'lastName') : words('firstName', 'name', 'lastName')
    checkDuplicate({ person, name, line })
    residents.push({ person, name, address })
  })
  return { residents, personColumn: header.names[header.places.get('person') ?? -1] ?? '' }
}

/** A column that the user has named must be there. */
const optionalColumn = (names: readonly string[], chosen: string | undefined) => ({ names, chosen, ifMissing: chosen })
