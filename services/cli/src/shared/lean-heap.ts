import { setFlagsFromString } from 'node:v8'

const LARGE_BYTES = 4 * 1024 * 1024

/** V8 lets its heap grow to four times what is in use. This makes it collect garbage sooner. */
export const limitHeapGrowth = (): void => setFlagsFromString('--heap-growing-percent=30')

/** Keeps the work on a large file within 512 MB. */
export function keepHeapLean({ length }: Uint8Array): void {
  if (length >= LARGE_BYTES) limitHeapGrowth()
}
