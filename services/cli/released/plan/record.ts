export type { PastRecord, PhaseRecord } from '@nexus/cover/plan/backtest'
export { pastText } from '../../src/plan/record.ts'
