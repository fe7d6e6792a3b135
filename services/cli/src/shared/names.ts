/** Puts IDs in place of the names that a command was given. */
import { existsSync } from 'node:fs'
import { type Manifest, readManifest } from '@nexus/chain/manifest'
import { NexusError } from '@nexus/kit/errors'
import { describeName, type NameKind, readNotes, resolveName } from '@nexus/runtime/files/own-names'
import type { Naming } from './fields.ts'
import type { NetworkOptions } from './network-options.ts'

const say = (line: string) => void process.stderr.write(`${line}\n`)

/** A command that asks no chain, such as `fiat sell`, takes the network whose folder this is. */
async function findManifest(options: NetworkOptions, asksChain: boolean): Promise<Manifest | undefined> {
  if (options.manifest) return readManifest(options.manifest)
  if (asksChain) return (await import('./last-run.ts')).lastManifest()
  return existsSync('network.lock.json') && existsSync('manifest.json') ? readManifest('manifest.json') : undefined
}

/** Asks no chain. Notes that cannot be read name nothing, and cause a warning. */
export function isOwnName(word: string, kind: NameKind): boolean {
  try {
    resolveName(word, { kinds: [kind] })
    return true
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    if (error.code === 'bad-names') say(`warning: ${error.message}`)
    return !['unknown-name', 'bad-names'].includes(error.code)
  }
}

/**
 * A word that is no name here goes back as it is, for the field's parser. So does what follows `=`, as in `pool-2027=60`.
 * @throws NexusError those of `resolveName`, and `no-bridge`
 */
export async function toId(text: string, naming: Naming, options: NetworkOptions, asksChain: boolean): Promise<string> {
  if (naming === 'bridge') {
    const { BRIDGE_WORD, describeBridgeAccount, findBridgeAccount } = await import('@nexus/deploy/apply/own-bridge')
    if (text !== BRIDGE_WORD) return text
    const account = findBridgeAccount(await findManifest(options, asksChain), '.')
    say(describeBridgeAccount(account))
    return account
  }
  const { kinds, follow } = naming
  const [word = '', ...rest] = text.split('=')
  if (!readNotes().some(({ kind }) => kinds.includes(kind))) return text
  const manifest = await findManifest(options, asksChain)
  // Pools of earlier contracts have their names in the manifest.
  if (kinds.includes('pool') && Object.hasOwn(manifest?.pools ?? {}, word)) return text
  const note = resolveName(word, { kinds, manifest })
  say(describeName(word, note))
  return [follow ? await follow(note.id, options) : note.id, ...rest].join('=')
}
