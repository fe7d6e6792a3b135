import { readManifest, writeManifest } from '@nexus/chain/manifest'
import { publicStoresOf, readRegistrations } from '@nexus/evidence/relayer/operator/registration'
import { inputError } from '@nexus/kit/errors'
import { Command, Option } from 'commander'
import { parsePublicUrl } from '../operator/publish-options.ts'
import { withExample } from '../shared/example.ts'
import { emit } from '../shared/output.ts'

interface Options {
  manifest: string
  remove?: true
  json?: true
}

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

export const stores = (): Command =>
  withExample(
    new Command('stores')
      .description(
        'List in the manifest where strangers read evidence packs. Run it when the committee changes, and publish the manifest again. Sends nothing.',
      )
      .argument('[file|url...]', 'operator.json of an operator, or the URL of a store. Without any, it prints the list')
      .addOption(
        new Option('--manifest <file>', 'File with the contract addresses').env('NEXUS_MANIFEST').makeOptionMandatory(),
      )
      .option('--remove', 'Remove these stores instead')
      .option('--json', 'Print the result as one JSON document')
      .action((items: string[], { manifest, remove, json }: Options) => {
        const urls = items.flatMap(storesIn)
        const publicStores = remove
          ? updateStores(manifest, known => known.filter(url => !urls.includes(url)))
          : addPublicStores(manifest, urls)
        emit(json === true, { publicStores }, () => publicStores.join('\n') || 'the manifest lists no public store')
      }),
    'deploy stores operators/*.json --manifest manifest.json',
  )
