export * from '../../legacy/reconstruct/cover-steps.ts'
