import { readFile, stat } from 'node:fs/promises'
import { basename } from 'node:path'
import { buildPack, type Pack, type PackInput } from '@nexus/evidence/aep/build'
import { codeOfFeed } from '@nexus/evidence/aep/catalogued'
import { unanchoredEql } from '@nexus/evidence/aep/eql'
import { zipPack } from '@nexus/evidence/aep/zip'
import { type Catalogue, loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { completeFeed, parseFeed } from '@nexus/evidence/packs/feed-file'
import { nameInputs } from '@nexus/evidence/packs/feed-sources'
import { readIntactFile } from '@nexus/evidence/packs/intact-file'
import { pinnedDatasetOf } from '@nexus/evidence/packs/provenance'
import { isProvisional } from '@nexus/evidence/packs/provisional'
import { writeFileDurably, writeFolder } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { parseUtcSeconds } from '@nexus/kit/time'
import { flag, type Input, jsonOption, optional, repeated, required, withDefault } from '../shared/fields.ts'
import { readJson } from '../shared/files.ts'
import { levelText } from '../shared/level.ts'
import { emit } from '../shared/output.ts'

export const buildOptions = {
  feed: required(
    'file',
    'Feed specification, or terms that name a feed (JSON); code hashes left out are those of the installed code',
  ),
  input: repeated('file', 'Raw data file; repeat for several files'),
  from: required('time', 'Start of the time window in UTC, such as 2018-02-01'),
  to: required('time', 'End of the time window in UTC, exclusive'),
  out: required('path', 'Where to write the pack: a name ending in .zip, or a new folder'),
  sequence: withDefault(optional('n', 'Number of the pack within its feed; each later pack needs a higher one'), '1'),
  url: optional('url', 'Web address that the data came from'),
  licence: optional('id', 'Licence of the data: an SPDX identifier such as CC-BY-4.0, or public-domain'),
  retrievedAt: optional('time', 'When the data were downloaded, such as 2018-02-08T12:00:00Z'),
  provisional: flag('Mark the data as provisional: their source may still correct them'),
  ...jsonOption,
}

export type BuildOptions = Input<typeof buildOptions>

export async function build(options: BuildOptions): Promise<void> {
  if (options.input.length === 0) throw inputError('usage', 'no raw data given: add --input FILE')
  const catalogue = loadCatalogue()
  const feed = parseFeed(await readJson(options.feed), written => completeFeed(catalogue, written), options.feed)
  const window = { from: parseUtcSeconds(options.from), to: parseUtcSeconds(options.to) }
  const read = await Promise.all(options.input.map(file => readInput(catalogue, file, options)))
  const inputs = nameInputs(feed, read)
  const { dataset, result } = await computeIndex({ catalogue, feed, window, inputs })
  const pack = buildPack({
    feed,
    window,
    sequence: sequenceOf(options.sequence),
    inputs,
    dataset,
    result,
    ...codeOfFeed(catalogue, feed),
    provisional: options.provisional === true || isProvisional(dataset, result),
  })
  await write(options.out, pack)
  const { aepId, claims } = pack
  const document = {
    aepId,
    out: options.out,
    feedId: claims.feedId,
    index: claims.index,
    window: claims.window,
    sequence: claims.sequence,
    provisional: claims.provisional,
    eql: unanchoredEql(claims.eql),
    leaves: pack.leaves.length,
  }
  emit(options.json === true, document, () =>
    [
      `pack ID ${aepId}`,
      `index   ${claims.index.value}${claims.index.time === null ? '' : ` at ${claims.index.time}`}`,
      `window  ${claims.window.from} to ${claims.window.to}, sequence ${claims.sequence}`,
      `EQL     ${levelText(claims.eql)}`,
      `written ${options.out}`,
      '',
      `verify it with: nexus evidence verify ${options.out}`,
    ].join('\n'),
  )
}

/** Facts about a file: from the caller, else from a pack of models with exactly these bytes, else none. */
async function readInput(catalogue: Catalogue, file: string, options: BuildOptions): Promise<PackInput> {
  const bytes = await readIntactFile(file)
  const known = pinnedDatasetOf(catalogue, bytes)
  const access = known?.access.kind === 'pinned' ? known.access : null
  return {
    name: basename(file),
    bytes,
    url: options.url ?? access?.url ?? null,
    licence: options.licence ?? known?.licence ?? null,
    retrievedAt: options.retrievedAt ?? access?.retrievedAt ?? null,
  }
}

function sequenceOf(text: string): number {
  const sequence = /^\d{1,10}$/.test(text) ? Number(text) : 0
  if (sequence < 1 || sequence > 0xffffffff)
    throw inputError('usage', `invalid --sequence "${text}": expected a whole number from 1 to ${0xffffffff}`)
  return sequence
}

/** A name that ends in .zip is a zip, any other a new folder. Whole or not at all, and nothing else is replaced. */
async function write(out: string, { files }: Pack): Promise<void> {
  try {
    if (out.endsWith('.zip')) await writeZip(out, zipPack(files))
    else await writeFolder(out, files)
  } catch (cause) {
    const { code, syscall } = cause as NodeJS.ErrnoException
    if (syscall === undefined) throw cause
    const why =
      code === 'ENOTEMPTY' || code === 'EEXIST' || code === 'ENOTDIR'
        ? 'it already exists; choose another name'
        : `${code}`
    throw inputError('cannot-write', `cannot write ${out}: ${why}`, { out, code }, cause)
  }
}

/** The same pack may be sealed again: the file is then left as it is. */
async function writeZip(out: string, zip: Uint8Array): Promise<void> {
  const there = await stat(out).catch(() => null)
  if (there === null) return writeFileDurably(out, zip)
  const same = there.isFile() && there.size === zip.length && (await readFile(out)).equals(zip)
  if (!same)
    throw inputError(
      'cannot-write',
      `cannot write ${out}: a different file with this name exists; choose another name`,
      { out },
    )
}
