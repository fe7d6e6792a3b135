/** Finds people by parts of their names, and by their IDs. The book encrypts each term, so SQL can only compare them for equality. */
import type { Store } from '@nexus/runtime/database/sqlite'
import { plainWords } from '../../formats/letters.ts'
import { retypedKey } from '../../formats/same-person.ts'
import { personal } from '../../store/encryption/personal.ts'
import { memberId, readNationalId, readScope } from '../register/identity.ts'

interface Indexed {
  person: string
  listedId?: string | undefined
  name: string
  nationalId?: string | undefined
}

/** Ng'ang'a is also written Nganga. */
const toWords = (text: string): string[] =>
  [...new Set(plainWords(text.replace(/['’`ʼ]/g, '')).split(' '))].filter(Boolean)

function toTrigrams(word: string): string[] {
  const letters = [...word]
  return [...new Set(letters.slice(2).map((_, n) => letters.slice(n, n + 3).join('')))]
}

const idTerm = (id: string): string => `#${retypedKey(id.replace(/(?<=\d) (?=\d)/g, ''))}`
const nationalTerm = (id: string): string => `=${readNationalId(id)}`

const isUsed = (store: Store, term: string): boolean =>
  store.get('SELECT source FROM search_terms WHERE term = ? LIMIT 1', personal(store, term)) !== undefined

const findSource = (store: Store, source: string): number | undefined =>
  store.get<{ number: number }>('SELECT number FROM search_sources WHERE source = ?', source)?.number

/** Also forgets each word that nobody else has. */
export function removeFromSearch(store: Store, source: string): void {
  const number = findSource(store, source)
  if (number === undefined) return
  store.atomically(() => {
    const terms = store.all<{ term: string }>('SELECT term FROM search_terms WHERE source = ?', number)
    store.run('DELETE FROM search_terms WHERE source = ?', number)
    store.run('DELETE FROM search_sources WHERE number = ?', number)
    for (const { term } of terms)
      if (!isUsed(store, term)) store.run('DELETE FROM search_words WHERE word = ?', personal(store, term))
  })
}

/** Call it in a transaction. @param source the hash of an entry, or the ID of a held row */
export function addToSearch(
  store: Store,
  source: string,
  { person, listedId = person, name, nationalId }: Indexed,
): void {
  const hide = (text: string) => personal(store, text)
  removeFromSearch(store, source)
  store.run('INSERT INTO search_sources (source) VALUES (?)', source)
  const number = findSource(store, source) ?? null
  const words = toWords(name)
  for (const word of words.filter(one => !isUsed(store, one)))
    for (const trigram of toTrigrams(word))
      store.run('INSERT INTO search_words (trigram, word) VALUES (?, ?)', hide(trigram), hide(word))
  const ids = [person, listedId].flatMap(id => [memberId(id), ...toWords(readScope(id))]).map(idTerm)
  for (const term of new Set([
    ...words,
    ...ids,
    ...(nationalId && readNationalId(nationalId) ? [nationalTerm(nationalId)] : []),
  ]))
    store.run('INSERT INTO search_terms (term, source) VALUES (?, ?)', hide(term), number)
}

const sourcesWith = (store: Store, terms: readonly string[]): Set<number> =>
  new Set(
    [...new Set(terms)].flatMap(term =>
      store
        .all<{ source: number }>('SELECT source FROM search_terms WHERE term = ?', personal(store, term))
        .map(({ source }) => source),
    ),
  )

/** The known words that have these three or more letters in them. */
const longerWords = (store: Store, part: string): string[] =>
  store
    .all<{ word: string }>(
      'SELECT word FROM search_words WHERE trigram = ?',
      personal(store, toTrigrams(part)[0] ?? ''),
    )
    .map(({ word }) => word)
    .filter(word => word !== part && word.includes(part))

const inAll = ([first, ...others]: Set<number>[]): Set<number> =>
  new Set(first?.values().filter(one => others.every(other => other.has(one))))

/** The sources with this ID, then those with all of these words, then those with them as parts. A cooperative and a member's ID count as words. */
export function* findSources(store: Store, typed: string): Generator<string> {
  function* named(numbers: Set<number>): Generator<string> {
    for (const number of numbers)
      yield store.get<{ source: string }>('SELECT source FROM search_sources WHERE number = ?', number)?.source ?? ''
  }
  const words = toWords(typed).map(word => ({ word, whole: sourcesWith(store, [word, idTerm(word)]) }))
  if (words.length === 0) return
  yield* named(sourcesWith(store, [idTerm(typed), nationalTerm(typed)]))
  yield* named(inAll(words.map(({ whole }) => whole)))
  yield* named(
    inAll(words.map(({ word, whole }) => new Set([...whole, ...sourcesWith(store, longerWords(store, word))]))),
  )
}
