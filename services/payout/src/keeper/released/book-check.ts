export * from '../../legacy/keeper/policies-check.ts'
