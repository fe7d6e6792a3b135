export type { Ballot } from '@nexus/funding/chain/ballot'
export { relayed, type SignedBallot, signBallot } from '@nexus/funding/chain/signed-ballot'
export { ballotDocument, readBallot } from '../../src/round/ballot.ts'
