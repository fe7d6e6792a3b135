export * from '../../../legacy/keeper/covers-check.ts'
