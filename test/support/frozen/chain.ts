export { startLocalSuite as startFrozenSuite } from '../deployed-chain.ts'
