export { parseChoice } from '@nexus/governance/nvm/vote'
export * from '../../src/nvm/ballot.ts'
