export * from '../../../src/legacy/cover/read.ts'
export { readHistory } from '../../../src/onchain/history.ts'
