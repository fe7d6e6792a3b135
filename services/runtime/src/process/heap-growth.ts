import { setFlagsFromString } from 'node:v8'

/** V8 lets its heap grow to four times what is in use. This makes it collect garbage sooner. */
export const limitHeapGrowth = (): void => setFlagsFromString('--heap-growing-percent=30')
