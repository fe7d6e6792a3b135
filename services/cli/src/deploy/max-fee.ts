import { inputError } from '@nexus/kit/errors'

/** @returns gwei for one gas */
export function parseMaxFee(text: string): number {
  const gwei = Number(text)
  if (gwei > 0 && gwei <= 1_000_000) return gwei
  throw inputError('bad-fee', `invalid --max-fee "${text}": expected gwei for one gas, such as 50`)
}
