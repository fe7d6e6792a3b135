export * from '../../../released/reconstruct/cover-steps.ts'
