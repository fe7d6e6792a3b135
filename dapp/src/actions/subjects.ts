/** Commands take numbers and IDs, so sentences have those. People on a page know rails, seats, projects, pools and readings by their names. */

import { replaceValues } from '@nexus/actions/names'
import type { Message, MessageValue } from '@nexus/kit/message'
import { type Address, isAddress } from 'viem'
import type { Suite } from '../chain/open.ts'
import { keepOnce } from '../ui/read.ts'
import type { Words } from '../words/words.tsx'

const [NUMBER, HASH, ADDRESS] = [/^\d+$/, /^0x[\da-f]{64}$/i, /^0x[\da-f]{40}$/i]

/** The form of each kind's ID. A `holder` is that of a seat. A `pack` is a `reading` with its ID beside the name. */
const ID_FORMS = {
  rail: NUMBER,
  seat: NUMBER,
  holder: NUMBER,
  project: NUMBER,
  round: ADDRESS,
  pool: HASH,
  cover: HASH,
  reading: HASH,
  pack: HASH,
}

export interface Subject {
  kind: keyof typeof ID_FORMS
  id: string
  /** Of a project. */
  round?: Address
}

const isKind = (name: string): name is Subject['kind'] => Object.hasOwn(ID_FORMS, name)

export function findSubject(kind: string, value: unknown, round: string | undefined): Subject | undefined {
  if (!isKind(kind) || typeof value === 'object' || !ID_FORMS[kind].test(`${value}`)) return undefined
  return { kind, id: `${value}`, ...(kind === 'project' && round && isAddress(round) && { round }) }
}

export const keyOf = ({ kind, id, round = '0x' }: Subject): string => `${kind} ${id} ${round}`

/** By `keyOf`. What has no name, or cannot be read, is left out, and so keeps its number. */
export async function readNames(suite: Suite, words: Words, subjects: readonly Subject[]) {
  const unique = [...new Map(subjects.map(subject => [keyOf(subject), subject]))]
  const read = unique.map(async ([key, subject]) => {
    const reading = keepOnce(`name in ${words.locale} of ${key}`, async () =>
      (await import('./subject-names.ts')).readName(suite, words, subject),
    )
    return [key, await reading.catch(() => undefined)] as const
  })
  return new Map(await Promise.all(read))
}

/** @param round that of the projects in the message */
export async function nameSubjects(suite: Suite, words: Words, message: Message, round?: string): Promise<Message> {
  const subjectOf = (value: MessageValue, place: string) =>
    findSubject(place === 'reading' ? 'pack' : place, value, round)
  const subjects: Subject[] = []
  replaceValues(message, (value, place) => {
    const subject = subjectOf(value, place)
    if (subject) subjects.push(subject)
    return undefined
  })
  const names = await readNames(suite, words, subjects)
  return replaceValues(message, (value, place) => {
    const subject = subjectOf(value, place)
    return subject && names.get(keyOf(subject))
  })
}
