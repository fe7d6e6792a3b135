import type { ReactNode } from 'react'

/** A browser's translation replaces text nodes, so their updates are lost. With its text as its key, an element is replaced instead. */
export const textKey = (content: ReactNode): string | number | undefined =>
  typeof content === 'string' || typeof content === 'number' ? content : undefined
