// Providers that were written by an earlier manual import this path. New ones import `@nexus/payments/provider`.
export * from './formats/name-check.ts'
