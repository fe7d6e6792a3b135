export * from '../../../legacy/keeper/covers-work.ts'
