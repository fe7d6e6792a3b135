export { followsLinks } from '../../series/v6/request.ts'
export * from '../request.ts'
