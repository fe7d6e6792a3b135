/** Exports in the formats of other trades: docs/how-to/reports.md. They need Node. */
export type { IatiActivity } from '@nexus/payout/exports/iati-activity'
export type { LoanAgreement } from '@nexus/payout/notice/agreement'
export * from './actions/check-trigger-notice.ts'
export * from './actions/export-iati.ts'
export * from './actions/export-oscal.ts'
export * from './actions/export-parquet.ts'
export * from './actions/export-stix.ts'
export * from './actions/sign-trigger-notice.ts'
