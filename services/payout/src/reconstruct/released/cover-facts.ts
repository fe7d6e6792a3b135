export * from '../../../released/reconstruct/cover-facts.ts'
