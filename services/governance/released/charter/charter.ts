export * from '../../src/legacy/charter/charter.ts'
export { roleName } from '../../src/powers/roles.ts'
