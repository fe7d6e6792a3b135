import type { WrittenResultsPlan } from '../plan/results/schema.ts'
import type { WrittenPlan } from '../plan/schema.ts'
import type { WrittenDesign } from './schema.ts'

const WIDTH = 120

/** JSON for people: what fits into a line stays in one. */
export function designText(design: WrittenDesign | WrittenPlan | WrittenResultsPlan): string {
  const write = (value: unknown, indent: string): string => {
    const line = oneLine(value)
    if (typeof value !== 'object' || value === null || (indent !== '' && indent.length + line.length <= WIDTH))
      return line
    const inner = `${indent}  `
    const entries = Array.isArray(value)
      ? value.map(entry => write(entry, inner))
      : Object.entries(value).map(([name, entry]) => `${JSON.stringify(name)}: ${write(entry, inner)}`)
    const [open, close] = Array.isArray(value) ? '[]' : '{}'
    return `${open}\n${entries.map(entry => `${inner}${entry}`).join(',\n')}\n${indent}${close}`
  }
  return `${write(design, '')}\n`
}

function oneLine(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(oneLine).join(', ')}]`
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  const entries = Object.entries(value).map(([name, entry]) => `${JSON.stringify(name)}: ${oneLine(entry)}`)
  return entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`
}
