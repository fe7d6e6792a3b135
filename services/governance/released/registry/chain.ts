export * from '@nexus/runtime/chain-reader'
export * from '../../src/registry/contracts.ts'
