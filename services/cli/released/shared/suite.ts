export { anchorStates, policyStatuses as statusNames } from '@nexus/chain/states'
export { coversOf } from '@nexus/cover/legacy/cover/read'
export * from '../../src/shared/suite.ts'
