export { type PlannedClaims, planClaims } from '@nexus/cover/onchain/distribution/claims'
