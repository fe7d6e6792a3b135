/** The `pack.json` of a marketplace pack. standards/packs.md explains its fields. */

import { boundedRecord, line, MAX_AUTHOR_BPS, name, version } from '@nexus/evidence/marketplace/fields'
import { type PackTable, packSourceSchema } from '@nexus/evidence/marketplace/source'
import { packClausesSchema } from '@nexus/evidence/packs/clauses'
import { z } from 'zod'
import type { Template } from '../design/template.ts'
import { fragmentSchema } from '../playbooks/fragment.ts'
import { EXPRESSION, termSheetSchema } from '../sheet/schema.ts'

const settingName = z.string().regex(/^[a-z][a-zA-Z0-9]{0,39}$/, 'the name of a parameter')
const noCode = z
  .custom(value => Array.isArray(value) && value.length === 0, 'left out: a marketplace pack holds no code')
  .optional()

const template = z.strictObject({
  title: line(200),
  index: name,
  side: z.enum(['less', 'more']),
  design: termSheetSchema.exactOptional(),
  settings: boundedRecord(
    settingName,
    z.union([line(2_000), z.number(), z.strictObject({ file: line(200) })]),
    40,
  ).default({}),
  needs: z.array(settingName).max(20).default([]),
  source: name.exactOptional(),
  variable: name.exactOptional(),
  season: z
    .string()
    .regex(/^\d\d-\d\d\.\.\d\d-\d\d$/, 'days such as 03-01..04-30')
    .exactOptional(),
})

/** A whole design states its own indexes and payouts. */
const withDefaults = (value: unknown) =>
  typeof value === 'object' && value !== null && 'design' in value
    ? { ...value, index: EXPRESSION, side: 'more' }
    : value

const term = z.strictObject({
  term: line(100),
  definition: line(1_000),
  unit: line(40).exactOptional(),
  reference: line(500).exactOptional(),
})

export const manifestSchema = z.strictObject({
  id: name,
  version: version.refine(text => text !== '0.0.0', 'above 0.0.0'),
  title: line(200),
  description: line(1_000),
  author: line(200),
  licence: line(100),
  authorPercent: z
    .number()
    .min(0)
    .max(MAX_AUTHOR_BPS / 100)
    .refine(percent => Number(percent.toFixed(2)) === percent, 'a number with at most two decimals'),
  playbook: line(200),
  datasets: z.array(packSourceSchema).max(20).default([]),
  templates: boundedRecord(name, z.preprocess(withDefaults, template), 50).refine(
    all => Object.keys(all).length > 0,
    'at least one template',
  ),
  rail: fragmentSchema.exactOptional(),
  vocabulary: z.array(term).max(200).default([]),
  clauses: packClausesSchema.default([]),
  models: noCode,
  sources: noCode,
})

export type MarketManifest = z.infer<typeof manifestSchema>

export interface PackTemplate extends Template {
  /** A source of its pack, or a built-in one. Without it, the insurer chooses. */
  source?: string
}

/** A checked pack, with the files that it names filled in. Its texts are a stranger's. */
export interface MarketPack extends Omit<MarketManifest, 'templates'> {
  templates: Record<string, PackTemplate>
  tables: PackTable[]
  authorBps: number
  playbookText: string
}
