/** Reads a stranger's pack in memory. Nothing is decompressed, written or run. */
import { unzipPack } from '@nexus/evidence/aep/zip'
import type { Catalogue } from '@nexus/evidence/packs/create-catalogue'
import { NexusError, verificationError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { printable } from '@nexus/kit/printable'
// A published pack is named by its hash and cannot be saved again, so a sealed reader decodes it.
import { decodeText } from '../../../../oracles/shared/intake/text.ts'
import { readJsonText } from '../design/json-text.ts'
import { templateDesigns } from '../design/template.ts'
import { findProblems } from './check.ts'
import { type MarketManifest, type MarketPack, manifestSchema } from './manifest.ts'

export const MANIFEST_FILE = 'pack.json'
export const MAX_PACK_BYTES = 2_000_000
export const MAX_PACK_FILES = 100
const MAX_MANIFEST_BYTES = 200_000
/** A feed is published in one transaction, and nodes pass on none above 128 kB. */
const MAX_SETTINGS_BYTES = 120_000
const DATA_FILE = /\.(json|csv|md|txt)$|^LICEN[CS]E$/i

export function badPack(...found: string[]): NexusError {
  const problems = found.slice(0, 20).map(problem => printable(problem.slice(0, 500)))
  return verificationError('bad-pack', problems.join('\n'), { problems })
}

export const tooLarge = (): NexusError =>
  badPack(`the pack is too large: the max is ${MAX_PACK_FILES} files and ${MAX_PACK_BYTES} bytes`)

/**
 * @param catalogue null checks the format only, for a reader that shows the pack and does not use it
 * @throws NexusError `bad-pack`
 */
export function openPack(zip: Uint8Array, catalogue: Catalogue | null): MarketPack {
  if (zip.length > MAX_PACK_BYTES) throw tooLarge()
  const texts = readTexts(zip)
  const readText = (file: string): string => {
    const text = texts.get(file)
    if (text === undefined) throw badPack(`the pack has no file "${file}"`)
    return text
  }
  const manifest = parseManifest(readText(MANIFEST_FILE))
  const templates = fillTemplates(manifest, readText)
  const pack = {
    ...manifest,
    templates,
    tables: Object.entries(templates).flatMap(([id, { settings }]) =>
      settings['address'] === undefined ? [] : { id, address: `${settings['address']}` },
    ),
    authorBps: Math.round(manifest.authorPercent * 100),
    playbookText: readText(manifest.playbook),
  }
  const problems = findProblems(pack, catalogue)
  if (problems.length > 0) throw badPack(...problems)
  return pack
}

function readTexts(zip: Uint8Array): Map<string, string> {
  const files = unzip(zip)
  if (files.size > MAX_PACK_FILES) throw tooLarge()
  const other = [...files.keys()].find(file => !DATA_FILE.test(file))
  if (other !== undefined)
    throw badPack(`${other} is not data: a marketplace pack holds no code, only .json, .csv, .md and .txt files`)
  return new Map([...files].map(([file, bytes]) => [file, decode(file, bytes)]))
}

function unzip(zip: Uint8Array): Map<string, Uint8Array> {
  try {
    return unzipPack(zip)
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    throw badPack(
      `Nexus reads only zips that it wrote: unpack this one, and have nexus pack check write it again (${error.message})`,
    )
  }
}

function decode(file: string, bytes: Uint8Array): string {
  try {
    return decodeText(bytes).text
  } catch (error) {
    throw badPack(`${file} is not text: ${error instanceof Error ? error.message : error}`)
  }
}

function parseManifest(text: string): MarketManifest {
  if (text.length > MAX_MANIFEST_BYTES)
    throw badPack(`${MANIFEST_FILE} has over ${MAX_MANIFEST_BYTES} characters: move large settings into files`)
  const at = (line: number, problem: string) => `${MANIFEST_FILE}, line ${line}: ${problem}`
  const json = readJsonText(text, (line, problem) => badPack(at(line, problem)))
  const parsed = manifestSchema.safeParse(json.value)
  if (parsed.success) return parsed.data
  const problems = explainIssues(parsed.error, json.value).slice(0, 20)
  throw badPack(...problems.map((problem, n) => at(json.lineOf(parsed.error.issues[n]?.path ?? []), problem)))
}

function fillTemplates({ templates }: MarketManifest, readText: (file: string) => string): MarketPack['templates'] {
  const cache = new Map<string, string>()
  function readSetting(file: string): string {
    const text = cache.get(file) ?? (/\.json$/i.test(file) ? minify(file, readText(file)) : readText(file).trim())
    cache.set(file, text)
    return text
  }
  const filled = Object.entries(templates).map(([name, template]) => {
    const settings: Record<string, string | number> = {}
    let bytes = 0
    for (const [key, value] of Object.entries(template.settings)) {
      settings[key] = typeof value === 'object' ? readSetting(value.file) : value
      bytes += new TextEncoder().encode(JSON.stringify(settings[key])).length
      if (bytes > MAX_SETTINGS_BYTES)
        throw badPack(
          `template ${name}: its settings have over ${MAX_SETTINGS_BYTES} bytes, too many for a transaction`,
        )
    }
    return [name, { ...template, ...(template.design && templateDesigns(template.design)), settings }]
  })
  return Object.fromEntries(filled)
}

/** Removes white space only: numbers keep their digits. */
function minify(file: string, text: string): string {
  try {
    JSON.parse(text)
  } catch (error) {
    throw badPack(`${file} is not JSON: ${error instanceof Error ? error.message : error}`)
  }
  return text.replace(/("[^"\\]*(?:\\.[^"\\]*)*")|\s+/g, '$1')
}
