import { realpath } from 'node:fs/promises'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { inputError } from '@nexus/kit/errors'
import { getDirectory } from '@nexus/lib/actions/get-directory'
import { firstOf, packSource } from '@nexus/payout/reconstruct/store'
import { lastStores, runAt, withLastChain } from '../shared/last-run.ts'
import type { LookOptions } from '../shared/look.ts'
import { type CommandNetwork, openNetwork, withChainErrors } from '../shared/network.ts'
import { asVerdict } from '../shared/refusal.ts'
import type { SignerOptions } from '../shared/signer.ts'
import { storedLists } from '../shared/stored-lists.ts'
import type { World } from './tool.ts'

export interface WorldOptions extends LookOptions, SignerOptions {
  subgraph?: string
  store?: string
  files?: string
  gauges?: string
  ledger?: string
  mandate?: string
  warningKey?: string
}

/** The chain of the last run takes a second to start, so it goes on until `close`. */
export function openWorld(options: WorldOptions): World & { close(): void } {
  const { rpc, manifest, dir, store, files, gauges, ledger } = options
  const kept = runAt(dir)
  const closed = Promise.withResolvers<void>()
  const addresses = { ...(dir ? { manifest: kept.manifest } : {}), ...(manifest ? { manifest } : {}) }

  const lastChain = () =>
    new Promise<CommandNetwork>((resolve, reject) => {
      withLastChain(async url => {
        resolve(await openNetwork({ ...addresses, rpc: url }))
        await closed.promise
      }, kept).catch(reject)
    })
  const network = once(() => (rpc ? openNetwork({ ...addresses, rpc }) : lastChain()))
  const stores = once(async () => {
    if (store) return [store]
    const listed = rpc ? ((await network()).manifest.publicStores ?? []) : []
    return listed.length > 0 ? listed : lastStores(kept)
  })
  const listSource = storedLists(stores)
  const packs = once(async () => firstOf((await stores()).map(packSource)))
  return {
    onChain: use => asVerdict(async () => withChainErrors(async () => use({ ...(await network()), listSource }))),
    directory: once(async () => {
      const { client, manifest } = await network()
      return getDirectory(client, { manifest, subgraph: options.subgraph })
    }),
    packs,
    async packLink(aepId) {
      const [place = ''] = await stores()
      if (/^https?:/.test(place)) return `${place.replace(/\/+$/, '')}/packs/${aepId}.zip`
      return pathToFileURL(path.join(place, `${aepId}.zip`)).href
    },
    file: name => fileIn(given(files, '--files'), name),
    gauges: () => given(gauges, '--gauges'),
    ledger: ledger === undefined ? {} : { ledger },
    seen: [],
    acting() {
      const { mandate: file, warningKey, keystore, passphrase, keyEnv } = options
      if (file === undefined) throw inputError('no-mandate', 'this server only reads: start it with --mandate FILE')
      const signer = { ...(keystore && { keystore }), ...(passphrase && { passphrase }), ...(keyEnv && { keyEnv }) }
      return { mandate: file, signer, warningKey }
    },
    close: closed.resolve,
  }
}

/** Keeps what was opened. After a failure, the next call tries again. */
function once<T>(open: () => Promise<T>): () => Promise<T> {
  let opened: Promise<T> | undefined
  return () => {
    opened ??= open().catch(error => {
      opened = undefined
      throw error
    })
    return opened
  }
}

/** Without a folder, nothing is read: assistants start servers in any folder, also in the user's own. */
function given(folder: string | undefined, option: string): string {
  if (folder !== undefined) return folder
  throw inputError('no-folder', `this server may read no such files: ask the user to start it with ${option} FOLDER`)
}

/** An assistant that a stranger's text has turned must not read other files than those it was given. */
async function fileIn(folder: string, name: string): Promise<string> {
  const root = await realpath(folder)
  const wanted = path.resolve(root, name)
  const file = await realpath(wanted).catch(() => wanted)
  const inside = path.relative(root, file)
  if (inside !== '' && !inside.startsWith('..') && !path.isAbsolute(inside)) return file
  throw inputError('outside-folder', `"${name}" is outside the folder of this server: name a file in ${root}`, { name })
}
