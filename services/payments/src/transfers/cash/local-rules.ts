import { inputError } from '@nexus/kit/errors'
import { parseConfig, resolveFrom } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { localSchema, prefixedHex } from '../../formats/cash/documents.ts'
import { plainText } from '../../formats/same-person.ts'
import { readJson } from '../../formats/template.ts'

const name = z.string().trim().min(1).max(200)
const numeral = z.union([z.string(), z.number().transform(String)])
const fileSchema = localSchema.extend({
  funder: name,
  agreedBy: name,
  limit: numeral,
  atLeast: numeral.pipe(localSchema.shape.atLeast).refine(text => Number(text) > 0, 'a number above 0'),
  people: z
    .array(name)
    .min(2)
    .max(10)
    .refine(all => new Set(all.map(plainText)).size === all.length, 'different people'),
  gauges: z.array(z.string()).min(1),
  minGauges: localSchema.shape.minGauges.optional(),
})
const devicesSchema = z.object({ devices: z.array(z.object({ id: prefixedHex(32), key: prefixedHex(64) })) })

/** Reads when a cell may release by itself: docs/how-to/cash.md. @throws NexusError `bad-config` */
export function readLocalPlan(file: string) {
  const plan = parseConfig(readJson(file), fileSchema, file)
  const devices = plan.gauges
    .map(one => resolveFrom(file)(one))
    .flatMap(one => parseConfig(readJson(one), devicesSchema, one).devices)
  const gauges = [...new Map(devices.map(device => [device.id, device])).values()]
  const { minGauges = Math.floor(gauges.length / 2) + 1 } = plan
  if (minGauges > gauges.length)
    throw inputError('bad-config', `${file} needs ${minGauges} gauges, and has ${gauges.length}: lower "minGauges"`)
  return { ...plan, gauges, minGauges }
}
export type LocalPlan = ReturnType<typeof readLocalPlan>
