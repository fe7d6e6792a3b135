export * from '../../../legacy/cover/template.ts'
