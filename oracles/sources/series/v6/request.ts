export * from '../v4/request.ts'

export const followsLinks = true
