/** Which tests belong to which package. */
import { readdirSync } from 'node:fs'
import path from 'node:path'
import { findTests, root } from './tiers.ts'

interface Package {
  /** Its folders. */
  sources: string[]
  /** Folders below test/. */
  tests: string[]
}

const services = readdirSync(path.join(root, 'services'))

export const PACKAGES: Record<string, Package> = {
  ...Object.fromEntries(services.map(name => [name, { sources: [`services/${name}`], tests: [`services/${name}`] }])),
  contracts: { sources: ['contracts'], tests: ['contracts'] },
  dapp: { sources: ['dapp'], tests: ['dapp'] },
  deploy: { sources: ['deploy'], tests: ['services/deploy'] },
  oracles: { sources: ['oracles', 'packs'], tests: ['oracles'] },
  project: { sources: ['scripts'], tests: ['project'] },
  releases: { sources: [], tests: ['releases'] },
}

export const findPackageTests = (name: string): string[] =>
  findTests(...(PACKAGES[name]?.tests ?? []).map(folder => `${folder}/**/*`))

/** The package with this source file. */
export const findPackage = (file: string): Package | undefined =>
  Object.values(PACKAGES).find(({ sources }) => sources.some(folder => file.startsWith(`${folder}/`)))
