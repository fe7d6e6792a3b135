export * from '../../legacy/reconstruct/cover-facts.ts'
