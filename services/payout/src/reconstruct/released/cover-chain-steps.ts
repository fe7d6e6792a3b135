export * from '../../legacy/reconstruct/cover-chain-steps.ts'
