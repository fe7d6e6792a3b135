import { NexusError } from '@nexus/kit/errors'
import { flagName } from './define.ts'
import type { Fields } from './fields.ts'

/**
 * Errors of the domain packages name a parameter as programs write it, in backticks. This runs `work`, and names the command's flags in
 * its errors instead: `minEql` becomes --min-eql.
 */
export async function withFlagNames<T>(options: Fields, work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (error) {
    if (error instanceof NexusError) error.message = nameFlags(options, error.message)
    throw error
  }
}

export const nameFlags = (options: Fields, text: string): string =>
  text.replace(/`(\w+)`/g, (all, key: string) => (Object.hasOwn(options, key) ? flagName(key) : all))
