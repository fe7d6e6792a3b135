// Providers that were written by an earlier manual import this path. New ones import `@nexus/payments/provider`.
export * from './store/heard.ts'
