export * from '../src/private-key.ts'
export { keyAlgorithm as algorithmOf } from '../src/public-key.ts'
