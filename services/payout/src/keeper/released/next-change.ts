export * from '../../legacy/keeper/next-change.ts'
