export { type PolicyView, viewPolicy } from '@nexus/cover/legacy/policy/read'
export { policyDocument, policyText } from '../../src/legacy/policy/text.ts'
