export * from '../../legacy/keeper/work.ts'
