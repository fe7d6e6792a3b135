/** Packages of others inside the npm package, each reduced to what is in use. */

import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { runInNewContext } from 'node:vm'
import { brotliCompressSync, constants } from 'node:zlib'
import { rolldown } from 'rolldown'
import { bundledName } from '../services/runtime/src/bundled-name.ts'

const { dirname, join, relative } = path.posix

interface Package {
  name: string
  version: string
  license?: string
  devDependencies?: Record<string, string>
}

export const readPackage = (folder: string): Package => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))

/** `viem/accounts` is in the package `viem`. */
export const packageOf = (specifier: string): string => /^(@[^/]+\/)?[^/]+/.exec(specifier)?.[0] ?? specifier

export function write(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
}

/** Where the module goes, without its extension. */
const fileOf = (specifier: string) =>
  bundledName(specifier === packageOf(specifier) ? `${specifier}/index` : specifier.replace(/\.js$/, ''))

/**
 * Writes these modules into a folder `node_modules`, with all that they need themselves and every licence.
 * @returns the packages that are in it, such as `zod@4.6.7`
 */
export async function bundlePackages(specifiers: ReadonlySet<string>, folder: string): Promise<string[]> {
  const folders = foldersOf(await bundle(specifiers, folder))
  for (const [source, inside] of Map.groupBy(specifiers, packageOf)) {
    const name = bundledName(source)
    const exports = Object.fromEntries(
      inside.map(one => [`.${one.slice(source.length)}`, `.${fileOf(one).slice(name.length)}.js`]),
    )
    const { version, license } = readPackage(`node_modules/${source}`)
    write(join(folder, name, 'package.json'), JSON.stringify({ name, version, license, type: 'module', exports }))
  }
  // without it, Node parses each file twice to find out what kind of module it is
  write(join(folder, 'shared', 'package.json'), JSON.stringify({ type: 'module' }))
  write(join(folder, 'shared', 'LICENSES.txt'), licencesOf(folders))
  return folders.map(readPackage).map(({ name, version }) => `${name}@${version}`)
}

/** @returns the files that went in */
async function bundle(specifiers: ReadonlySet<string>, folder: string): Promise<string[]> {
  const root = process.cwd()
  // One module for each import. It names all exports, since a CommonJS module would be left with its default export.
  const entries = new Map<string, string>()
  for (const specifier of specifiers) {
    const names = Object.keys(await import(specifier)).filter(name => name !== 'module.exports')
    entries.set(join(root, `${fileOf(specifier)}.mjs`), `export { ${names} } from '${specifier}'`)
  }
  const build = await rolldown({
    input: Object.fromEntries([...entries.keys()].map(file => [relative(root, file).replace(/\.mjs$/, ''), file])),
    plugins: [
      {
        name: 'entries',
        resolveId: id => (entries.has(id) ? id : undefined),
        load: id => entries.get(id),
      },
      {
        name: 'own-files',
        transform: { filter: { code: 'import.meta.url' }, handler: inlineOwnFiles },
      },
      {
        name: 'ignition-abis',
        transform: { filter: { id: /ignition-core\/.*\/execution\/abi\.js$/ }, handler: parseAbisOnce },
      },
      {
        name: 'hdf5-binary',
        transform: { filter: { id: /h5wasm\/dist\/node\/hdf5_util\.js$/ }, handler: compressHdf5 },
      },
    ],
    platform: 'node',
  })
  // Each process reads, decodes and hashes these files at its start, and much of their text was documentation.
  const comments = { legal: true, annotation: true, jsdoc: false }
  const { output } = await build.write({ dir: folder, chunkFileNames: 'shared/[name]-[hash].js', comments })
  return output.flatMap(part => (part.type === 'chunk' ? part.moduleIds : []))
}

const OWN_FILE = /\bfs\.readFileSync\(fileURLToPath\(new URL\('(\.[^']+)', import\.meta\.url\)\), 'utf8'\)/g

/** A file beside a module is not beside its bundle, so its text goes in. ssh2-sftp-client reads its package.json while it loads. */
const inlineOwnFiles = (code: string, id: string): string =>
  code.replace(OWN_FILE, (_, file: string) => JSON.stringify(readFileSync(join(dirname(id), file), 'utf8')))

/** Ignition parses a contract's whole ABI a dozen times for each call: a third of the processor time of a deployment. */
const parseAbisOnce = (code: string): string => `const parsedAbis = new Map()
function parseAbiOnce(abi) {
  const text = JSON.stringify(abi)
  if (!parsedAbis.has(text)) parsedAbis.set(text, new ethers.Interface(abi))
  return parsedAbis.get(text)
}
${code.replace(/new ethers\.Interface\(|ethers\.Interface\.from\(/g, 'parseAbiOnce(')}`

/** h5wasm keeps its WebAssembly in a text of 5 MB, with one character for each byte. Compressed, it takes a quarter of that. */
function compressHdf5(code: string): string {
  const call = /\bbinaryDecode\(('[^'\\]*(?:\\.[^'\\]*)*')\)/.exec(code)
  const text: string = call ? runInNewContext(`${call[1]}`) : ''
  const binary = Buffer.from(text, 'latin1')
  if (!call || !text.startsWith('\0asm') || binary.toString('latin1') !== text)
    throw new Error('h5wasm holds its WebAssembly in another form now: adapt `compressHdf5` in scripts/bundle.ts')
  const packed = brotliCompressSync(binary, { params: { [constants.BROTLI_PARAM_QUALITY]: 6 } }).toString('base64')
  return [
    "import { brotliDecompressSync } from 'node:zlib'\n",
    code.slice(0, call.index),
    `brotliDecompressSync(Buffer.from('${packed}', 'base64'))`,
    code.slice(call.index + call[0].length),
  ].join('')
}

/** The folders of the packages that these files belong to. */
const foldersOf = (files: readonly string[]): string[] =>
  [...new Set(files.flatMap(id => /^.*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(id)?.[0] ?? []))].sort()

const nameOf = (folder: string) => folder.split('/node_modules/').at(-1)

function licencesOf(folders: readonly string[]): string {
  const texts = folders.map(folder => {
    const { version, license } = readPackage(folder)
    const [file] = globSync('{LICEN[CS]E,licen[cs]e}*', { cwd: folder })
    return `${nameOf(folder)} ${version}: ${license}\n\n${file ? readFileSync(join(folder, file), 'utf8') : ''}`
  })
  return texts.join(`\n${'-'.repeat(80)}\n`)
}
