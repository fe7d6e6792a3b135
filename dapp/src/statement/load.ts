import type { findWorking } from './statement.tsx'

/** The bundler lists a module's files where it is imported. From here, that list stays out of each payout's first load: 0.4 kB. */
export const loadStatement = async () => ({ default: (await import('./statement.tsx')).Statement })

export const loadWorking: typeof findWorking = async (...args) => (await import('./statement.tsx')).findWorking(...args)
