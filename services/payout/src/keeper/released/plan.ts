export * from '../../legacy/keeper/plan.ts'
