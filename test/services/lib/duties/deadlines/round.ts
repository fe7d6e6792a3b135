import type { Deadlines } from './row.ts'

const expiry = 'an expired attestation only keeps an account from registering; one that is registered stays'

export const deadlines: Deadlines = {
  'AttestationGate._requireCompetence': { harmless: 'it reads the level of a moment ago, and sets no deadline' },
  'AttestationGate.identify': { harmless: expiry },
  'PassportAttestations.getAttestation': { duties: ['round.renew'] },
  'QuadraticRound._releasedOf': { duties: ['round.milestone'] },
  'QuadraticRound._requireBefore': {
    duties: ['round.review', 'round.rejected', 'round.check', 'round.renew', 'round.milestone', 'round.credits'],
  },
  'QuadraticRound._requireContributing': { duties: ['round.credits'] },
  'QuadraticRound._requireFrozen': { duties: ['round.tally', 'round.post', 'round.lapse'] },
  'QuadraticRound._requirePayable': { duties: ['round.hold', 'round.held', 'round.collect'] },
  'QuadraticRound.acceptRecipient': { duties: ['round.object', 'round.take-over'] },
  'QuadraticRound.contributeFor': {
    harmless: 'a signed ballot that expires moves nothing: its signer chose that time',
  },
  'QuadraticRound.endHold': { duties: ['round.hold'] },
  'QuadraticRound.fundPool': { duties: ['round.recover', 'round.return'] },
  'QuadraticRound.hold': { duties: ['round.hold', 'round.held'] },
  'QuadraticRound.isFrozen': { duties: ['round.check', 'round.remove-gift'] },
  'QuadraticRound.phase': { duties: ['round.refund-pool', 'round.credits', 'round.return-credits'] },
  'QuadraticRound.proposeRecipient': { duties: ['round.object'] },
  'QuadraticRound.refund': { duties: ['round.renew', 'round.remove-gift', 'round.refund'] },
  'QuadraticRound.register': { duties: ['round.renew'] },
  'QuadraticRound.strike': { duties: ['round.strike', 'round.renew'] },
  'RoundCredits._submit': { harmless: 'the ballot is made and used in one transaction' },
  'RoundFactory._requireTimes': { harmless: 'it only refuses to open a round whose dates are past or too far ahead' },
  'TellerResults._isFinal': { duties: ['round.guard', 'round.post'] },
  'TellerResults.hasFailed': { duties: ['round.teller', 'round.lapse'] },
  'TellerResults.post': { duties: ['round.teller', 'round.guard'] },
}
