export * from '../../../legacy/cover/quote.ts'
