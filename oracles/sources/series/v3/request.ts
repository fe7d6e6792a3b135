export * from '../request.ts'

/** This version reads several pages, and answers that were collected over time. */
export const readsParts = true
