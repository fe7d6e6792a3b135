export * from '../../legacy/reconstruct/transfer.ts'
