/** Moves the files that a configuration names to the three volumes of a pod: `config`, `data` and `shared`. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import {
  type FileRules,
  isInside,
  type NamedFile,
  namedFiles,
  readSettings,
  type Settings,
} from '@nexus/runtime/backup/named-files'

export interface PodFiles {
  /** The content of the Secret, by file name. */
  config: Map<string, Buffer>
  /** The files and folders on the shared volume: their originals, by name. */
  shared: Map<string, string>
  /** What belongs on the service's own volume, and is not copied there: the originals, by name. */
  data: Map<string, string>
  /** Changes the paths in `settings` to those in the pod. @param folder its relative paths start here */
  move(settings: Settings, rules: FileRules, folder: string): void
  /** @returns its name in the Secret */
  addFile(file: string, setting: string): string
  /** @returns their name in the Secret */
  addSettings(file: string, settings: Settings): string
}

/** @param configFile of the service. It keeps its name */
export function createPodFiles(configFile: string): PodFiles {
  const config: PodFiles['config'] = new Map()
  const shared: PodFiles['shared'] = new Map()
  const data: PodFiles['data'] = new Map()
  const inConfig = new Map([[path.basename(configFile), configFile]])

  function addFile(file: string, setting: string): string {
    if (!statSync(file, { throwIfNoEntry: false })?.isFile())
      throw inputError('no-file', `${setting} names ${file}, which is no file: put it back, or change the setting`, {
        file,
      })
    const name = freeName(inConfig, file)
    config.set(name, readFileSync(file))
    return name
  }

  function addSettings(file: string, settings: Settings): string {
    const name = freeName(inConfig, file)
    config.set(name, Buffer.from(`${JSON.stringify(settings, null, 2)}\n`))
    return name
  }

  function placeOf({ file, rule, setting }: NamedFile): string {
    const { kind } = rule
    const onData = () => `../data/${freeName(data, file)}`
    if (kind === 'database' || kind === 'ledger' || kind === 'store') return onData()
    if (kind === 'settings') {
      const settings = readSettings(file)
      move(settings, rule.files ?? {}, path.dirname(file))
      return addSettings(file, settings)
    }
    // A dataset is too large for a Secret, and a copy of one that grows would make the relayer refuse true packs.
    const isDataset = /^sources\..+\.path$/.test(setting)
    if (!isDataset && (kind === 'fixed' || kind === 'secret')) return addFile(file, `${setting} of ${configFile}`)
    if (isDataset || setting === 'packsDir' || !isInside(path.dirname(configFile), file)) {
      addShared(shared, file)
      return `../shared/${path.basename(file)}`
    }
    return statSync(file, { throwIfNoEntry: false })?.isFile() ? addFile(file, setting) : onData()
  }

  function move(settings: Settings, rules: FileRules, folder: string): void {
    for (const named of namedFiles(settings, rules, folder)) if (named.rule.kind !== 'shared') named.set(placeOf(named))
  }

  return { config, shared, data, move, addFile, addSettings }
}

/** Names on the shared volume are the owner's, so none is ever changed. @throws NexusError `name-taken` */
export function addShared(shared: Map<string, string>, file: string): void {
  const name = path.basename(file)
  const other = shared.get(name) ?? file
  if (other !== file)
    throw inputError('name-taken', `${file} and ${other} would both be ${name} on the shared volume: rename one`, {
      name,
    })
  shared.set(name, file)
}

/** A name that Kubernetes takes as the key of a Secret, and that no other file has. */
function freeName(taken: Map<string, string>, file: string): string {
  const wanted = path.basename(file).replace(/[^\w.-]|^\./g, '_')
  let name = wanted
  for (let n = 2; (taken.get(name) ?? file) !== file; n++) name = `${n}-${wanted}`
  taken.set(name, file)
  return name
}

export function hasContent(file: string): boolean {
  return existsSync(file) && (statSync(file).isFile() || readdirSync(file).length > 0)
}
