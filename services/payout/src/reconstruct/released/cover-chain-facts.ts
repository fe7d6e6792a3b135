export * from '../../legacy/reconstruct/cover-chain-facts.ts'
