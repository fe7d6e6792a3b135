import { AsyncLocalStorage } from 'node:async_hooks'
import type { Fields } from './fields.ts'

export interface Invocation {
  path: readonly string[]
  input: Record<string, unknown>
  options?: Fields
  /** The base URL that the manifest came from. */
  publisher?: string | undefined
  /** Each writes to stderr what the user must know beside the result, unless it has done so already. */
  notices?: (() => void)[]
}

/** The command that is running, as the user gave it. */
export const invocation = new AsyncLocalStorage<Invocation>()

export function writeNotices(): void {
  for (const write of invocation.getStore()?.notices ?? []) write()
}
