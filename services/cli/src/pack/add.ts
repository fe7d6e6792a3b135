import { downloadZip, loadPack } from '@nexus/cover/marketplace/download'
import { readLocalZip } from '@nexus/cover/marketplace/folder'
import { findPack } from '@nexus/cover/marketplace/registry'
import { requireCertified } from '@nexus/cover/marketplace/standing'
import { addPack } from '@nexus/evidence/marketplace/add'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { registryAt } from '@nexus/governance/registry/contracts'
import { inputError } from '@nexus/kit/errors'
import { configOptions } from '../operator/options.ts'
import { flag, optional, optionalList, required } from '../shared/fields.ts'
import { listed, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'

export const add = query({
  description:
    'Agree to measure the covers of a marketplace pack. Checks its hash and its certificate. Restart the relayer and its observatory afterwards.',
  example: 'lakes@1.0.0 --allow-host data.example.org --config operator/relayer.json',
  args: { pack: required('pack', 'NAME@VERSION, or its ID') },
  options: {
    allowHost: optionalList('hosts', "The hosts of the pack's sources that your node may ask"),
    from: optional('file|url', 'Take the zip from here, instead of the address in the registry'),
    forSoldCovers: flag('Accept a pack that is no longer certified, to measure the covers that are in force'),
    config: configOptions.config,
  },
  async read({ pack: text, allowHost = [], from, forSoldCovers, config }, network) {
    const found = await findPack(network, text)
    const { name, version, componentId, contentHash, publisher, status } = found
    if (!found.wasCertified) requireCertified(`${name}@${version}`, found)
    if (status !== 'certified' && !forSoldCovers)
      throw inputError(
        'pack-not-certified',
        `the pack ${name}@${version} is ${status}: to measure its covers that are in force, add --for-sold-covers`,
        { status },
      )
    const copy = from === undefined ? undefined : await (/^https?:/.test(from) ? downloadZip(from) : readLocalZip(from))
    const { authorBps, datasets, tables } = await loadPack(found, loadCatalogue(), copy)
    const registry = registryAt(network.manifest, 'component')
    const pack = { name, version, registry, componentId, contentHash, authorBps, datasets, tables }
    const sources = await addPack(config, pack, { network: network.manifest, allowedHosts: allowHost })
    return { name, version, componentId, contentHash, publisher, status, sources }
  },
  text: ({ name, version, publisher, status, contentHash, sources }, { config }) =>
    rows(`${config} has ${name}@${version}. Restart the relayer and its observatory.`, [
      ['publisher', publisher],
      ['status', status],
      ['SHA-256', contentHash],
      ...listed(
        'sources',
        sources.map(
          one => `${one.name} from ${one.url}${one.lacksLogin ? ': add its "loginFile" under "sources"' : ''}`,
        ),
      ),
    ]),
})
