import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { writeManifest } from '@nexus/chain/manifest'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { scopeOf } from '@nexus/evidence/scope/scope'
import { signStatement, statementPath } from '@nexus/evidence/scope/statement'
import { accounts } from '@nexus/practice/local/accounts'
import type { Hex } from 'viem'
import type { RecordsWorld } from '../services/cli/records.ts'
import { staticHost } from './static-host.ts'

/** Runs commands while the operators state that they read no source, and have no observatory. */
export async function whileUnmeasured<T>(world: RecordsWorld, run: () => Promise<T>): Promise<T> {
  const { manifest, manifestFile, file } = world
  const { chainId, registry } = manifest
  const scope = scopeOf({ sources: {}, chain: {} }, loadCatalogue())
  const stated = { chainId, registry, statedAt: Math.floor(Date.now() / 1_000), hasObservatory: false, scope }
  mkdirSync(file('store/scopes'), { recursive: true })
  for (const { address, privateKey } of accounts.operators) {
    const operator = address.toLowerCase() as Hex
    writeFileSync(file(`store/${statementPath(operator)}`), await signStatement({ ...stated, operator }, privateKey))
  }
  const store = await staticHost(file('store'))
  const before = readFileSync(manifestFile)
  writeManifest(manifestFile, { ...manifest, publicStores: [store.url] })
  return run().finally(() => {
    writeFileSync(manifestFile, before)
    return store.close()
  })
}
