import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Draft } from './plan.ts'

const folder = path.join(import.meta.dirname, '../../../../standards')

/** The standards of this release, as the first version of each specification. */
export const readInstalledStandards = (): Draft[] =>
  readdirSync(folder)
    .filter(name => /\.(md|json)$/.test(name) && name !== 'README.md')
    .sort()
    .map(name => ({
      specName: `standards/${name.replace(/\.md$/, '').toLowerCase()}`,
      version: '1.0.0',
      text: readFileSync(path.join(folder, name)),
      uri: '',
    }))
