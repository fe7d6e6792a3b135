import { inputError } from '@nexus/kit/errors'

/** @throws NexusError `bad-budget` */
export function parseBudgetId(text: string): bigint {
  if (/^[1-9]\d{0,17}$/.test(text)) return BigInt(text)
  throw inputError('bad-budget', `invalid budget "${text}": expected its number, as \`nexus feed fees\` lists it`)
}
