// Providers that were written by an earlier manual import this path. New ones import `@nexus/payments/provider`.
export * from './transfers/connections/status-report.ts'
