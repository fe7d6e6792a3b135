import { loadBundledModel, loadBundledParser } from '@nexus/evidence/packs/bundled'
import { checkParams } from '@nexus/evidence/packs/check-params'
import { type Catalogue, createCatalogue } from '@nexus/evidence/packs/create-catalogue'
import type { PackManifest } from '@nexus/evidence/packs/manifest'
import { verificationError } from '@nexus/kit/errors'
import drought from '../../../packs/drought/pack.json' with { type: 'json' }
import earlyAction from '../../../packs/early-action/pack.json' with { type: 'json' }
import flood from '../../../packs/flood/pack.json' with { type: 'json' }
import heat from '../../../packs/heat/pack.json' with { type: 'json' }
import seismic from '../../../packs/seismic/pack.json' with { type: 'json' }
import series from '../../../packs/series/pack.json' with { type: 'json' }
import storm from '../../../packs/storm/pack.json' with { type: 'json' }
import waterEnergy from '../../../packs/water-energy/pack.json' with { type: 'json' }
import areaYield from '../../../packs/yield/pack.json' with { type: 'json' }

/** JSON has no literal types. In Node, `loadCatalogue` checks the same files against their schema. */
const packs = [
  drought,
  earlyAction,
  flood,
  heat,
  seismic,
  series,
  storm,
  waterEnergy,
  areaYield,
] as unknown as PackManifest[]

let catalogue: Catalogue | undefined

/** The index models and source adapters of this version. Each loads on demand, by the code hash that its pack names. */
export function getCatalogue(): Catalogue {
  catalogue ??= createCatalogue(packs, {
    model: ({ id, codeHash }) => ({ files: onlyInNode, load: () => requireBundled(id, loadBundledModel(codeHash)) }),
    source: ({ adapter, codeHash }) => ({
      files: onlyInNode,
      load: () => requireBundled(adapter, loadBundledParser(codeHash)),
      loadRequest: onlyInNode,
    }),
    normalise: checkParams,
    packFile: onlyInNode,
  })
  return catalogue
}

async function requireBundled<Module>(name: string, loading: Promise<Module | null>): Promise<Module> {
  const module = await loading
  if (module !== null) return module
  throw verificationError('code-differs', `this bundle has no code of ${name} with the hash that its pack names`, {
    name,
  })
}

function onlyInNode(): never {
  throw new Error('a browser can run models and parsers, but cannot read their files or fetch their sources')
}
