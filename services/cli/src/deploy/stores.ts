import { readManifest, writeManifest } from '@nexus/chain/manifest'
import { publicStoresOf, readRegistrations } from '@nexus/evidence/relayer/operator/registration'
import { inputError } from '@nexus/kit/errors'
import { parsePublicUrl } from '../operator/publish-options.ts'
import { action } from '../shared/define.ts'
import { flag, jsonOption, optionalList, required } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'

/** Puts stores first in a manifest. Those of earlier committees stay, because they hold the packs of earlier payouts. */
export const addPublicStores = (manifestFile: string, urls: readonly string[]): string[] =>
  updateStores(manifestFile, known => [...new Set([...urls, ...known])])

function updateStores(manifestFile: string, update: (known: readonly string[]) => string[]): string[] {
  const manifest = readManifest(manifestFile)
  const known = manifest.publicStores ?? []
  const publicStores = update(known)
  if (publicStores.join() !== known.join()) writeManifest(manifestFile, { ...manifest, publicStores })
  return publicStores
}

function storesIn(item: string): string[] {
  if (/^https?:\/\//.test(item)) return [parsePublicUrl('URL', item)]
  const urls = publicStoresOf(readRegistrations([item]))
  if (urls.length > 0) return urls
  throw inputError('no-public-url', `${item} has no "publicUrl": ask its operator where it publishes its packs`)
}

export const stores = action({
  description:
    'List in the manifest where strangers read evidence packs. Run it when the committee changes, and publish the manifest again. Sends nothing.',
  example: 'operators/*.json --manifest manifest.json',
  args: {
    items: optionalList(
      'file|url',
      'operator.json of an operator, or the URL of a store. Without any, it prints the list',
    ),
  },
  options: {
    manifest: { ...required('file', 'File with the contract addresses'), env: 'NEXUS_MANIFEST' },
    remove: flag('Remove these stores instead'),
    ...jsonOption,
  },
  run({ items = [], manifest, remove, json }) {
    const urls = items.flatMap(storesIn)
    const publicStores = remove
      ? updateStores(manifest, known => known.filter(url => !urls.includes(url)))
      : addPublicStores(manifest, urls)
    emit(json === true, { publicStores }, () => publicStores.join('\n') || 'the manifest lists no public store')
  },
})
