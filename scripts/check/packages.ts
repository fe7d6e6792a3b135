/** Which tests belong to which package. */
import { findTests } from './tiers.ts'

interface Package {
  /** Its folders. */
  sources: string[]
  /** Folders below test/. */
  tests: string[]
}

/** Its tests are in test/services: in the folder of its name, and in those of its parts. */
const service = (name: string, ...parts: string[]): Record<string, Package> => ({
  [name]: { sources: [`services/${name}`], tests: [name, ...parts].map(folder => `services/${folder}`) },
})

export const PACKAGES: Record<string, Package> = {
  ...service('chain'),
  ...service('cli'),
  ...service('cover', 'plan', 'playbooks', 'runs', 'sale', 'sheet', 'studio', 'terms', 'workbook'),
  ...service('edge-bridge'),
  ...service(
    'evidence',
    'aep',
    'collecting',
    'log',
    'marketplace',
    'observatory',
    'packs',
    'relayer',
    'scope',
    'stations',
  ),
  ...service('funding'),
  ...service('governance', 'commons', 'grievance', 'nvm'),
  ...service('kit'),
  ...service('lib', 'duties', 'sending'),
  ...service('payments', 'fiat-bridge', 'passkeys', 'premiums', 'sms'),
  ...service('payout', 'formats', 'keeper', 'reconstruct'),
  ...service('practice', 'indexer', 'local', 'sandbox'),
  ...service('runtime', 'backup', 'localchain'),
  contracts: { sources: ['contracts'], tests: ['contracts'] },
  dapp: { sources: ['dapp'], tests: ['dapp'] },
  deploy: { sources: ['deploy'], tests: ['services/deploy'] },
  oracles: { sources: ['oracles', 'packs'], tests: ['oracles'] },
  project: { sources: ['scripts'], tests: ['project'] },
  releases: { sources: ['services/compat'], tests: ['releases', 'services/compat'] },
}

export const findPackageTests = (name: string): string[] =>
  findTests(...(PACKAGES[name]?.tests ?? []).map(folder => `${folder}/**/*`))

/** The package with this source file. */
export const findPackage = (file: string): Package | undefined =>
  Object.values(PACKAGES).find(({ sources }) => sources.some(folder => file.startsWith(`${folder}/`)))
