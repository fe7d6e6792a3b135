export * from '../../legacy/keeper/policies.ts'
