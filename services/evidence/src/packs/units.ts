import fs from 'node:fs'
import { join } from 'node:path'
import type { FeedSpec } from '@nexus/kit/feed'
import { unitOfIndex } from '@nexus/kit/index-unit'
import { expressionUnit } from './expression-unit.ts'
import type { PackManifest } from './manifest.ts'

const root = join(import.meta.dirname, '../../../..')

/** The unit of a model's index, such as `mm`; null for an unknown model. Faster than the catalogue, which checks all packs. */
export function unitOfModel(id: string, version: string): string | null {
  const packs = fs
    .globSync('packs/*/pack.json', { cwd: root })
    .map(file => JSON.parse(fs.readFileSync(join(root, file), 'utf8')) as PackManifest)
  const model = packs.flatMap(({ models }) => models).find(one => one.id === id && one.version === version)
  return model?.unit ?? null
}

/** As above, for a feed. */
export function unitOfFeed({ model, modelVersion, params, source }: FeedSpec): string | null {
  const unit = unitOfModel(model, modelVersion)
  if (unit !== null && model === 'expression' && 'unit' in params) return expressionUnit(params)
  return unit === null ? null : unitOfIndex(unit, { ...source.options, ...params })
}
