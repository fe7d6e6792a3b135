export { isPublished as isKnown } from '@nexus/cover/onchain/publish'
export * from '../../src/legacy/policy/actions.ts'
export type { Plan } from '../../src/shared/write.ts'
