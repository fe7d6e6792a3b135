/**
 * Names that stand for IDs. A command notes what it has made from a file of the user's folder, and later commands look only at those
 * notes: anybody can publish a name on chain. docs/reference/names.md has the rules.
 */
import { createHash } from 'node:crypto'
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Manifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import { looksLikeId } from '@nexus/kit/looks-like-id'
import { printable } from '@nexus/kit/printable'
import { readJsonFile } from '@nexus/kit/read-file'
import { z } from 'zod'

/** One note a line, so that two commands can add theirs at once. */
export const NAMES_FILE = 'names.jsonl'

const noteSchema = z.object({
  kind: z.enum(['pool', 'facility', 'rail', 'round', 'register', 'station', 'decision']),
  /** The whole name is `of/name/year`. Its first and last parts can be left out. */
  of: z.string().optional(),
  name: z.string(),
  year: z.int().optional(),
  id: z.string(),
  /** In words, such as "reviewed by 0x…". */
  owner: z.string(),
  network: z.string(),
  /** What it was made from, relative to the folder. */
  file: z.string(),
  /** Of the files that define it. */
  hashes: z.record(z.string(), z.string()),
  /** If only these fields of the files define it. */
  fields: z.array(z.string()).optional(),
})
export type Note = z.infer<typeof noteSchema>
export type NameKind = Note['kind']

type Deployment = Pick<Manifest, 'chainId' | 'genesis' | 'registry' | 'earlier'>

/** It stays when the network is upgraded. */
export const identifyNetwork = ({ chainId, genesis, registry, earlier }: Deployment): string =>
  `${chainId} ${genesis} ${earlier?.[0]?.registry ?? registry}`.toLowerCase()

/** The name of a rail as it is typed: "Delta City" is `delta-city`. */
export const slugOf = (name: string): string =>
  (
    name
      .normalize('NFKC')
      .toLowerCase()
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
  ).join('-')

const join = (...parts: (string | number | undefined)[]) => parts.filter(part => part !== undefined).join('/')
const stemOf = (file: string) => file.replace(/\.json$/, '')

export function wholeName({ of, name, year, file }: Note): string {
  const whole = join(of, name, year)
  return looksLikeId(whole) ? `./${file}` : whole
}

/** Undefined if the file is no JSON object or list. */
function readContent(file: string): Record<string, unknown> | undefined {
  try {
    const json = readJsonFile(file)
    return typeof json === 'object' && json ? { ...json } : undefined
  } catch {
    return undefined // which differs from every file that was noted
  }
}

/** Spaces and line breaks change nothing. */
function hashFile(file: string, fields?: readonly string[]): string {
  const content = readContent(file)
  const text = JSON.stringify(fields ? fields.map(field => content?.[field]) : (content ?? null))
  return createHash('sha256').update(text).digest('hex').slice(0, 32)
}

export interface Made extends Pick<Note, 'kind' | 'of' | 'year' | 'id' | 'owner' | 'fields'> {
  /** Default: that of the file. */
  name?: string
  file: string
  /** The files that define it. Default: `file`. */
  definedBy?: readonly string[]
}

/** Reads the files as they are now. @returns no note for a file outside the folder */
export function draftNotes(manifest: Deployment, made: readonly Made[], folder = '.'): Note[] {
  const relative = (file: string) => path.relative(folder, file).split(path.sep).join('/')
  return made.flatMap(({ definedBy, ...one }) => {
    const file = relative(one.file)
    if (file.startsWith('../') || path.isAbsolute(file)) return []
    const hashes = Object.fromEntries((definedBy ?? [one.file]).map(own => [relative(own), hashFile(own, one.fields)]))
    return { ...one, name: one.name ?? stemOf(file), file, hashes, network: identifyNetwork(manifest) }
  })
}

/** A rail has one pool of a playbook, and one round, in a year. Anything else can be made twice under one name. */
const keyOf = ({ kind, network, file, of, name, year, id }: Note) =>
  JSON.stringify([kind, network, file, of, name, year ?? id])

/** Of notes on the same thing, the last counts. @throws NexusError `bad-names` */
export function readNotes(folder = '.'): Note[] {
  const file = path.join(folder, NAMES_FILE)
  if (!existsSync(file)) return []
  const notes = readFileSync(file, 'utf8')
    .split('\n')
    .flatMap((line, n) => {
      try {
        return line.trim() === '' ? [] : noteSchema.parse(JSON.parse(line))
      } catch (cause) {
        throw inputError('bad-names', `${file}: line ${n + 1} is damaged: remove it, or give the ID`, { file }, cause)
      }
    })
  return [...new Map(notes.map(note => [keyOf(note), note])).values()]
}

/**
 * Adds the notes that the folder lacks. What they describe exists already, so a failure is only a warning.
 * @returns the names that commands now take
 */
export function writeNotes(notes: readonly Note[], warn: (line: string) => void, folder = '.'): string[] {
  if (notes.length === 0) return []
  try {
    const toLine = (note: Note) => `${JSON.stringify(noteSchema.parse(note))}\n`
    const known = new Set(readNotes(folder).map(toLine))
    const added = notes.map(toLine).filter(line => !known.has(line))
    if (added.length > 0) appendFileSync(path.join(folder, NAMES_FILE), added.join(''))
    return notes.map(wholeName)
  } catch (error) {
    warn(`Warning: no name is noted, so later commands need the ID: ${error instanceof Error ? error.message : error}`)
    return []
  }
}

function answersTo(note: Note, word: string, folder: string): boolean {
  const { kind, of, name, year, file } = note
  const isFileOfIt = kind === 'rail' || (of === undefined && name === stemOf(file))
  if (isFileOfIt && [word, `${word}.json`].some(one => path.resolve(folder, one) === path.resolve(folder, file)))
    return true
  if (kind === 'rail') return name !== '' && slugOf(word) === name
  return [name, join(of, name), join(name, year), join(of, name, year)].includes(word)
}

/** A file that is gone contradicts nothing. Nor does a rail's file of a later year, if the word says which year it means. */
function findEdited({ file, hashes, fields, year }: Note, word: string, folder: string): string | undefined {
  const at = (name: string) => path.resolve(folder, name)
  if (year !== undefined && word.endsWith(`/${year}`) && Number(readContent(at(file))?.['year']) > year)
    return undefined
  return Object.keys(hashes).find(name => existsSync(at(name)) && hashFile(at(name), fields) !== hashes[name])
}

/** @returns the newest thing of this kind that was made from the file, and whether the file is still the same */
export function findMadeFrom(
  file: string,
  kind: NameKind,
  manifest: Deployment,
  folder = '.',
): { id: string; isUnchanged: boolean } | undefined {
  const isOfFile = (note: Note) => path.resolve(folder, note.file) === path.resolve(folder, file)
  const made = readNotes(folder).filter(
    note => note.kind === kind && note.network === identifyNetwork(manifest) && isOfFile(note),
  )
  const same = made.findLast(note => !findEdited(note, file, folder))
  const found = same ?? made.at(-1)
  return found && { id: found.id, isUnchanged: found === same }
}

export interface NameQuery {
  kinds: readonly NameKind[]
  /** Left out, the notes of every network count. */
  manifest?: Deployment | undefined
  folder?: string
}

/** @throws NexusError `unknown-name`, `ambiguous-name`, `outdated-name`, `bad-names` */
export function resolveName(word: string, { kinds, manifest, folder = '.' }: NameQuery): Note {
  const what = kinds.join(' or ')
  const refuse = (code: string, problem: string, notes: readonly Note[]) => {
    const candidates = notes.map(note => ({ name: wholeName(note), id: note.id }))
    const list = candidates.map(({ name, id }) => `${name} (${id})`).join(', ')
    return inputError(code, printable(list ? `${problem}: ${list}` : problem), { name: word, candidates })
  }
  const all = readNotes(folder).filter(note => kinds.includes(note.kind))
  const own = all.filter(({ network }) => !manifest || network === identifyNetwork(manifest))
  const named = own.filter(note => answersTo(note, word, folder))
  if (named.length === 0) {
    const problem = all.some(note => answersTo(note, word, folder))
      ? `"${word}" was made on another chain or network than that of the manifest`
      : `no ${what} that was made from this folder has the name "${word}"`
    const advice = own.length > 0 ? 'Give its ID, or one of these names' : 'Give its ID, or work in its folder'
    throw refuse('unknown-name', `${problem}. ${advice}`, own)
  }
  // The content of a file chooses only among the things that were made from it under one name.
  const isOneName = new Set(named.map(note => `${wholeName(note)} ${note.file}`)).size === 1
  const fitting = isOneName ? named.filter(note => !findEdited(note, word, folder)) : named
  const [only, second] = fitting
  if (second)
    throw refuse(
      'ambiguous-name',
      `"${word}" fits more than one ${what}. Give ${isOneName ? 'its' : 'a whole name or an'} ID`,
      fitting,
    )
  if (only) return only
  const [edited] = named.flatMap(note => findEdited(note, word, folder) ?? [])
  const advice = 'Undo the edit, or give the ID'
  throw refuse('outdated-name', `${edited} has changed since "${word}" was made from it. ${advice}`, named)
}

/** What the user is told before a command acts on a name. */
export const describeName = (word: string, { kind, id, owner }: Note): string =>
  printable(`${word} is the ${kind} ${id}, ${owner}`)
