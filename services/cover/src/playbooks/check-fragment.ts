import type { MarketPack } from '../marketplace/manifest.ts'
import { lookUp } from '../sheet/language.ts'
import { playbookSchema, signalSchema } from './schema.ts'

/** Finds what no rail's file could mend in a marketplace pack's field `rail`. */
export function checkFragment({ rail, templates }: Pick<MarketPack, 'rail' | 'templates'>): string[] {
  if (!rail) return []
  const problems: string[] = []
  function requireFields(subject: string, shape: object, { asks = {}, ...entry }: { asks?: object | undefined }): void {
    for (const [field = ''] of Object.keys({ ...entry, ...asks }).map(path => path.split('.')))
      if (!Object.hasOwn(shape, field)) problems.push(`rail.${subject} cannot have or ask for "${field}": remove it`)
  }

  const bySignal = Map.groupBy(Object.entries(templates), ([name]) => lookUp(rail.playbooks, name)?.signal ?? name)
  for (const [signal, all] of bySignal)
    if (new Set(all.map(([, { source, variable }]) => `${source} ${variable}`)).size > 1)
      problems.push(`rail: the templates of the signal ${signal} read different data: give each its own signal`)
  for (const [name, signal] of Object.entries(rail.signals))
    requireFields(`signals.${name}`, signalSchema.shape, signal)

  for (const [name, playbook] of Object.entries(rail.playbooks)) {
    const { kind = 'cover', signal = '', cover = '' } = playbook
    const subject = `playbooks.${name}`
    const isOnSignal = kind === 'warning' || kind === 'plan'
    if (Object.hasOwn(templates, name) !== (kind === 'cover'))
      problems.push(`rail.${subject}: a cover has the name of a template, and any other playbook has a "kind"`)
    else if (kind === 'results') problems.push(`rail.${subject}: only a rail's own file can pay for results`)
    else if (kind === 'notice' && !Object.hasOwn(templates, cover))
      problems.push(`rail.${subject}.cover must name a template of the pack`)
    else if (isOnSignal && !bySignal.has(signal) && !Object.hasOwn(rail.signals, signal))
      problems.push(`rail.${subject}.signal must name a signal of the pack`)
    for (const { shape } of playbookSchema.options)
      if (shape.kind.value === kind) requireFields(subject, shape, playbook)
  }
  return problems
}
