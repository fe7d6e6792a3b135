export * from '../../legacy/policy/quote.ts'
