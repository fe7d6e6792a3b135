import { generationFolder, listGenerations, withEarlier } from '@nexus/chain/generations'
import { type Manifest, manifestSchema } from '@nexus/chain/manifest'
import { hasSystem } from '@nexus/chain/systems'
import { memberPath } from '@nexus/payments/payouts/list-store/protocol'
import { isDevelopmentChain } from '@nexus/runtime/chain/chain'
import { CARDS_FILE } from '@nexus/runtime/network/card'
import { version } from '@nexus/runtime/version'
import { getAddress } from 'viem'
import { copyPages } from '../../site/pages.ts'
import { isLoopback, isTrial } from '../addresses.ts'
import { listCards } from '../cards.ts'
import { names, toJson } from '../folder.ts'
import { describePasskeys } from '../gas-payer.ts'
import { manifestNameOf } from '../generations/folder.ts'
import { listFormerProviders } from '../members.ts'
import { mergeSettings } from '../overlay.ts'
import { findRuns, isTemplateFile } from '../payments/member.ts'
import { nameTemplate } from '../payments/schema.ts'
import { findListKey, listMemberUrls } from '../payments/services.ts'
import { describeNode, storeUrl } from '../services.ts'
import { type Item, planFile, planSettings, type Step, warning } from '../step.ts'
import { listWorlds, type World } from '../world.ts'

function nameOfficers({ file, provider }: World): Pick<Manifest, 'officers'> {
  const premiums = file.payments?.premiums
  if (!premiums || !provider) return {}
  const [initiator, approver] = [getAddress(premiums.initiator), getAddress(premiums.approver)]
  return { officers: { provider: getAddress(provider), initiator, approver } }
}

/** The public reaches the members through the site. Your own manifest also has their direct URLs, so the server needs no proxy to pay. */
function nameListStores(world: World, isPublic: boolean): Pick<Manifest, 'listStores'> {
  const { payments, site } = world.file
  if (!payments || !findRuns(world.manifest)) {
    // A network that had payments keeps its earlier entries.
    const earlier = isPublic && !isTrial(site.url) && world.manifest.listStores
    return earlier ? { listStores: earlier.filter(url => !isLoopback(url)) } : {}
  }
  const direct = listMemberUrls(describeNode(world).services)
  if (isTrial(site.url)) return { listStores: direct }
  const throughSite = direct.map(url => site.url + memberPath(url))
  return { listStores: isPublic ? throughSite : [...direct, ...(site.listen ? throughSite : [])] }
}

/** Names the URLs of the file that a public site would publish, and that only this machine can open. */
export function warnOfLoopback({ file, own }: Pick<World, 'file' | 'own'>): Item[] {
  if (isDevelopmentChain(file.chain.id) || isLoopback(file.site.url)) return []
  const fields = {
    'chain.publicRpc': file.chain.publicRpc,
    mirrors: Object.values(file.mirrors ?? {}).flatMap(({ chain }) => chain.publicRpc),
    'gasPayer.url': file.gasPayer ? [file.gasPayer.url] : [],
    operators: own.flatMap(one => [one.url, storeUrl(file, one)]),
  }
  return Object.entries(fields).flatMap(([field, urls]) =>
    urls
      .filter(isLoopback)
      .map(url =>
        warning(`the site would publish ${url}, which no visitor can reach: give a public URL in "${field}"`),
      ),
  )
}

export const planSite: Step = async world => {
  if (!world.hasNode) return []
  const { file, folder, own, deps } = world
  const worlds = listWorlds(world)
  const newest = worlds.at(-1) ?? world
  const stores = worlds
    .toReversed()
    .flatMap(one => [
      ...one.own.map(operator => storeUrl(file, operator)),
      ...one.partners.flatMap(({ card }) => card.publicUrl ?? []),
    ])
  // Earlier stores stay, because they hold the packs of earlier payouts.
  const earlierStores = (world.manifest.publicStores ?? []).filter(url => isLoopback(file.site.url) || !isLoopback(url))
  const publicStores = [...new Set([...stores, ...earlierStores])]
  function createManifest(isPublic: boolean): Manifest {
    const describe = (one: World) => ({
      ...one.manifest,
      publicStores,
      formerProviders: listFormerProviders(one),
      ...nameOfficers(one),
      ...nameListStores(one, isPublic),
    })
    return manifestSchema.parse(withEarlier(describe(newest), worlds.slice(0, -1).map(describe)))
  }
  const planManifests = (place: string, whole: Manifest) => [
    ...(whole.earlier ? listGenerations(whole) : []).flatMap((one, n) =>
      planFile(folder, `${place}${manifestNameOf(n + 1)}`, toJson(manifestSchema.parse(one))),
    ),
    ...planFile(folder, `${place}${names.manifest}`, toJson(whole)),
  ]
  const manifest = createManifest(true)
  const cards = toJson((await Promise.all(worlds.map(listCards))).flat())
  const seats = (file.seats ?? []).flatMap(({ owner, name }) => (owner ? [[owner, name]] : []))
  const config = {
    rpcUrls: file.chain.publicRpc,
    manifest,
    names: Object.fromEntries([[file.admin, file.organisation], ...seats]),
    passkeys: describePasskeys(world),
    ...(!hasSystem(manifest, 'covers') && { title: file.organisation }),
  }
  const published = `${names.site}/${names.published}`
  const changes: Item[] = [
    ...warnOfLoopback(newest),
    ...planManifests('', createManifest(false)),
    ...planManifests(`${published}/`, manifest),
    ...['', `${names.site}/`, `${published}/`].flatMap(place => planFile(folder, `${place}${CARDS_FILE}`, cards)),
    ...planSettings(folder, `${names.site}/nexus.json`, mergeSettings(config, file.site.settings)),
  ]
  if (file.payments) {
    const template = nameTemplate(file.payments)
    const provider = {
      address: world.provider,
      template: isTemplateFile(template) ? undefined : template,
      listKey: findRuns(manifest) && findListKey(newest),
    }
    changes.push(...planFile(folder, `${published}/${names.provider}`, toJson(provider)))
  }
  if (folder.lock.pages && !folder.has(names.site) && file.run !== 'helm' && own.some(({ store }) => !store))
    changes.push(
      warning(
        `${names.site}/ is missing. Apply does not write the published evidence again: restore ${names.site}/stores/ from your backup`,
      ),
    )
  // The software of an upgrade can have the version of the pages that know nothing of it.
  const pages = manifest.earlier ? `${version} ${generationFolder(worlds.length)}` : version
  if (folder.lock.pages === pages && folder.has(names.site, 'index.html')) return changes
  async function run() {
    await copyPages(deps.buildPages, folder.at(names.site))
    folder.lock.pages = pages
    await folder.saveLock()
  }
  return [...changes, { kind: 'change', text: `write the pages of ${file.site.url} into ${names.site}/`, run }]
}
