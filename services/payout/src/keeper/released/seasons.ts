export * from '../../legacy/keeper/seasons.ts'
