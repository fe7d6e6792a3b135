export * from '../../../legacy/cover/outlook.ts'
