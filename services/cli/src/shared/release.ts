import { existsSync } from 'node:fs'
import { stat } from 'node:fs/promises'
import path from 'node:path'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { codeClosure, codeHashOf } from '@nexus/evidence/packs/closure'
import { readManifest } from '@nexus/evidence/packs/manifest'
import { type ComponentKind, parseKind, templateKey } from '@nexus/governance/registry/component'
import { fileHash, folderHash } from '@nexus/governance/registry/content'
import { installedPack, installedRelease } from '@nexus/governance/registry/installed'
import { parseVersion } from '@nexus/governance/registry/version'
import { inputError, verificationError } from '@nexus/kit/errors'
import { type Hex, isHash } from 'viem'

export interface ReleaseOptions {
  kind?: string
  pack?: string
  model?: string
  code?: string
  content?: string
  formula?: string
  feed?: string
  name?: string
  componentVersion?: string
  sbom?: string
  uri?: string
}

/** A version of a component, as it is about to be proposed. */
export interface PreparedRelease {
  kind: ComponentKind
  release: { name: string; version: number; contentHash: Hex; sbomHash: Hex; uri: string }
  versionText: string
  /** How its content hash came about, in words. */
  source: string
  template?: { formulaId: Hex; feedId: Hex }
}

const ANY_FEED: Hex = `0x${'00'.repeat(32)}`

export function parseHash(text: string, what: string): Hex {
  if (isHash(text)) return text.toLowerCase() as Hex
  throw inputError('bad-hash', `invalid ${what} "${text}": expected 0x and 64 hex digits`, { what, text })
}

/**
 * Hashes what is proposed. A pack: its folder. A model of a pack: its code, which has to be what the pack says. A template: formula and
 * feed. Anything else: a file, a folder, or a hash that was made elsewhere.
 */
export async function prepareRelease(options: ReleaseOptions): Promise<PreparedRelease> {
  const content = await contentOf(options)
  const name = options.name ?? content.name
  const versionText = options.componentVersion ?? content.version
  if (name === undefined || versionText === undefined)
    throw inputError('usage', 'a name and a version are required: add --name and --component-version')
  const { contentHash, kind, source, template } = content
  const model = loadCatalogue()
    .models()
    .find(({ codeHash }) => codeHash === contentHash)
  const installed = model ? installedRelease(model) : content.installed
  const sbomHash = options.sbom === undefined ? installed?.sbomHash : await fileHash(options.sbom)
  const uri = options.uri ?? installed?.uri
  if (sbomHash === undefined || uri === undefined)
    throw inputError('usage', `${name} is not part of this installation: add --sbom and --uri`)
  return {
    ...{ kind, source, versionText },
    ...(template ? { template } : {}),
    release: { name, version: parseVersion(versionText), contentHash, sbomHash, uri },
  }
}

type Content = Pick<PreparedRelease, 'kind' | 'source' | 'template'> & {
  contentHash: Hex
  name?: string
  version?: string
  installed?: { sbomHash: Hex; uri: string }
}

async function contentOf(options: ReleaseOptions): Promise<Content> {
  const { pack, model, content, kind } = options
  if (pack !== undefined) {
    if (content !== undefined || kind !== undefined)
      throw inputError('usage', '--pack cannot be combined with --kind or --content: remove them')
    const folder = folderOf(pack)
    if (model !== undefined) return modelContent(folder, model, options)
    const whole = await packContent(folder)
    return folder === pack ? whole : { ...whole, installed: installedPack(loadCatalogue(), pack) }
  }
  if (kind === undefined) throw inputError('usage', 'nothing to propose: add --pack FOLDER, or --kind and --content')
  const parsed = parseKind(kind)
  if (parsed === 'template') return templateContent(options)
  if (content === undefined)
    throw inputError('usage', `--content is required for the kind ${parsed}: give a file, a folder or a hash`)
  return { kind: parsed, ...(await anyContent(content)) }
}

/** A folder goes before an installed pack of the same name. */
function folderOf(pack: string): string {
  if (existsSync(path.join(pack, 'pack.json'))) return pack
  const catalogue = loadCatalogue()
  return catalogue.packs().some(({ id }) => id === pack) ? path.dirname(catalogue.packFile(pack, 'pack.json')) : pack
}

async function packContent(folder: string): Promise<Content> {
  const { id, version } = readManifest(path.join(folder, 'pack.json'))
  const { hash, files, bytes } = await folderHash(folder)
  return { kind: 'pack', name: id, version, contentHash: hash, source: `${files} files of ${folder}, ${bytes} bytes` }
}

/**
 * The model's newest version, or the one that `--component-version` names.
 * @throws NexusError `unknown-model`; `code-changed` where the code is not what the pack pins
 */
function modelContent(folder: string, modelId: string, options: ReleaseOptions): Content {
  const { code: codeDir = path.join(folder, '../../oracles'), componentVersion } = options
  const { models } = readManifest(path.join(folder, 'pack.json'))
  const versions = models
    .filter(({ id }) => id === modelId)
    .sort((a, b) => parseVersion(b.version) - parseVersion(a.version))
  const model = versions.find(({ version }) => version === componentVersion) ?? versions[0]
  if (!model)
    throw inputError(
      'unknown-model',
      `unknown model "${modelId}" in the pack ${folder}; use one of: ${[...new Set(models.map(({ id }) => id))].join(', ')}`,
      {
        model: modelId,
        known: [...new Set(models.map(({ id }) => id))],
      },
    )
  const files = codeClosure(codeDir, model.entry)
  const contentHash = codeHashOf(files)
  if (contentHash !== model.codeHash)
    throw verificationError(
      'code-changed',
      `the code of ${modelId} was changed: its hash is ${contentHash}, but the pack expects ${model.codeHash}`,
      {
        expected: model.codeHash,
        actual: contentHash,
      },
    )
  const source = `${model.entry} and all it imports, ${files.length} files`
  return { kind: 'model', name: model.id, version: model.version, contentHash, source }
}

function templateContent({ formula, feed }: ReleaseOptions): Content {
  if (formula === undefined)
    throw inputError('usage', '--formula is required for a template; add --feed to limit it to one feed')
  const formulaId = parseHash(formula, '--formula')
  const feedId = feed === undefined ? ANY_FEED : parseHash(feed, '--feed')
  const source = `formula ${formulaId}, for ${feedId === ANY_FEED ? 'any feed' : `feed ${feedId}`}`
  return { kind: 'template', contentHash: templateKey(formulaId, feedId), source, template: { formulaId, feedId } }
}

async function anyContent(content: string): Promise<{ contentHash: Hex; source: string }> {
  if (isHash(content)) return { contentHash: content.toLowerCase() as Hex, source: 'hash given on the command line' }
  const stats = await stat(content).catch(cause => {
    throw inputError('no-such-file', `cannot read ${content}: ${cause.message}`, { file: content }, cause)
  })
  if (!stats.isDirectory()) return { contentHash: await fileHash(content), source: `SHA-256 of ${content}` }
  const { hash, files, bytes } = await folderHash(content)
  return { contentHash: hash, source: `${files} files of ${content}, ${bytes} bytes` }
}
