import { limitHeapGrowth } from '@nexus/runtime/process/heap-growth'

const LARGE_BYTES = 4 * 1024 * 1024

/** Keeps the work on a large file within 512 MB. */
export function keepHeapLean({ length }: Uint8Array): void {
  if (length >= LARGE_BYTES) limitHeapGrowth()
}
