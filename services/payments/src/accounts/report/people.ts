/** The people paid by place, sex and age. The ledger keeps none of these, so they come from the officer's lists. */

import { inputError } from '@nexus/kit/errors'
import { openList } from '@nexus/kit/tables/list'
import { wordSet } from '@nexus/kit/tables/words'
import { latinDigits } from '../../formats/letters.ts'
import { personKey, plainText } from '../../formats/same-person.ts'
import { readBirthDate } from '../../people/lists/birth-date.ts'
import { headerKey, knownHeaders } from '../../people/lists/columns.ts'
import { scopedId } from '../../people/register/identity.ts'

export const MIN_GROUP = 10
const NOT_STATED = 'not stated'
const DIMENSIONS = ['place', 'sex', 'age'] as const

export type Traits = Record<(typeof DIMENSIONS)[number], string>

/** `hidden` counts the people of the groups that are not named. */
export interface Breakdown {
  by: keyof Traits
  groups: { name: string; people: number }[]
  hidden: number
}

const column = (names: readonly string[]) => ({ names: names.map(headerKey), spellings: [headerKey] })
const columns = {
  person: { ...column(knownHeaders('person')), ifMissing: 'no column of the ID: call it "id" in the header' },
  place: column(knownHeaders('place')),
  birthDate: column(knownHeaders('birthDate')),
  sex: column(['sex', 'gender', 'sexe', 'genre', 'sexo', 'género', 'jinsia', 'الجنس']),
  age: column(['age', 'edad', 'idade', 'umri', 'العمر']),
  cooperative: column(['cooperative', 'cooperativa']),
}

const isFemale = wordSet(
  'f, female, woman, w, femme, féminin, mujer, femenino, mulher, feminino, mwanamke, kike, ke, أنثى, ሴት',
)
const isMale = wordSet(
  'm, male, man, h, homme, masculin, hombre, homem, masculino, mwanaume, mwanamume, kiume, me, ذكر, ወንድ',
)
const isOther = wordSet('x, other, diverse, autre, otro, outro')
const readSex = (text: string): string =>
  isFemale(text) ? 'female' : isMale(text) ? 'male' : isOther(text) ? 'other' : NOT_STATED

function ageGroup(age: string, born: string, at: string): string {
  const birthday = readBirthDate(born)
  const years = birthday
    ? Number(at.slice(0, 4)) - Number(birthday.slice(0, 4)) - Number(at.slice(5, 10) < birthday.slice(5))
    : Number(/^(\d{1,3})([.,]\d+)?$/.exec(age)?.[1])
  if (!(years >= 0 && years <= 120)) return NOT_STATED
  return years < 18 ? 'under 18' : years < 35 ? '18 to 34' : years < 60 ? '35 to 59' : '60 or over'
}

/** Adds the people of a list, by their IDs in the ledger. Ages are those at `at`. @throws Refusal */
export function readTraits(bytes: Uint8Array, at: string, traits: Map<string, Traits>, cooperative?: string): void {
  const list = openList(bytes, { noun: 'people', maxRows: 1_000_000, columns })
  // Beside H for hombre, M is mujer.
  const letters = new Set<string>()
  list.eachRow(({ cell }) => void letters.add(cell('sex').toLowerCase().slice(0, 2)))
  const isSpanish = letters.has('h') && !letters.has('f')
  list.readRows(({ cell }) => {
    traits.set(personKey(scopedId(cooperative ?? (cell('cooperative') || undefined), cell('person'))), {
      place: cell('place') || NOT_STATED,
      sex: isSpanish && /^m$/i.test(cell('sex')) ? 'female' : readSex(cell('sex')),
      age: ageGroup(latinDigits(cell('age')), latinDigits(cell('birthDate')), at),
    })
  })
}

/**
 * INV-PAY-42: no count is below `MIN_GROUP`, and none follows from the total, because the next smallest groups are hidden too.
 * @throws NexusError `no-match`
 */
export function countPeople(paid: ReadonlySet<string>, traits: ReadonlyMap<string, Traits>): Breakdown[] {
  if (paid.size > 0 && !paid.values().some(person => traits.has(person)))
    throw inputError(
      'no-match',
      'nobody who was paid is in these lists: check their IDs, and give each list the cooperative that it had at the import',
    )
  return DIMENSIONS.map(by => {
    const counts = new Map<string, Breakdown['groups'][number]>()
    for (const person of paid) {
      const name = traits.get(person)?.[by] ?? NOT_STATED
      const group = counts.get(plainText(name)) ?? { name, people: 0 }
      group.people++
      counts.set(plainText(name), group)
    }
    const groups: Breakdown['groups'] = []
    let hidden = 0
    for (const group of [...counts.values()].sort((a, b) => a.people - b.people))
      if (group.people < MIN_GROUP || (hidden > 0 && hidden < MIN_GROUP)) hidden += group.people
      else groups.push(group)
    return { by, groups: groups.reverse(), hidden }
  })
}
