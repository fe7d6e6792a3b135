export * from '../../src/shared/network.ts'
export { withNetwork } from './network-options.ts'
