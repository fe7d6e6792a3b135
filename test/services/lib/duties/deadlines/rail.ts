import type { Deadlines } from './row.ts'

const RECORDS = { harmless: 'It only records the time of a call. Nothing happens later by itself.' }

export const deadlines: Deadlines = {
  'QuorumRecovery._answerAll': { harmless: 'It records when an answer brought votes back into the quorum.' },
  // The end of the NVM's time to consent leaves the quorum as it was. Members are told of the request all the same.
  'QuorumRecovery._isOpen': { duties: ['rail.present'] },
  'QuorumRecovery._startRecovery': { duties: ['rail.present'] },
  'QuorumRecovery.completeRecovery': { duties: ['rail.present', 'rail.complete'] },
  'QuorumRecovery.requestRecovery': { duties: ['rail.present'] },
  'RailBook._enablePack': { harmless: 'It refuses an expired certificate, which leaves the rail as it was.' },
  'RailBook._setWeights': RECORDS,
  'RailBook.isPackInForce': {
    harmless:
      'An expired certificate suspends an endorsement, which is only advice: the pool sells and pays without it.',
  },
  'RailBook.open': RECORDS,
  'RailFactory._clone': { harmless: 'It checks that the vote token counts time in seconds.' },
  'RailGovernor._castVote': { duties: ['rail.vote'] },
  'RailGovernor.proposalThreshold': {
    harmless: 'It reads the quorum of the last second. No time ends a right to propose.',
  },
  // OpenZeppelin's Governor begins and ends each vote by this clock. Its timelock ends the delay in which the guardian can cancel.
  'RailGovernor.clock': { duties: ['rail.read', 'rail.vote', 'rail.removal', 'rail.guard'] },
  'RailGovernor.state': { duties: ['rail.queue', 'rail.wait', 'rail.execute'] },
  'RailMembership._admit': { harmless: 'It records when a membership began. A membership has no term.' },
  'RailMembership._end': { duties: ['rail.removal', 'rail.reclaim'] },
  'RailMembership._requirePast': { harmless: 'It refuses a question about votes at a time that has not passed.' },
  'RailMembership._setVotes': { duties: ['rail.read'] },
  'RailMembership.clock': { duties: ['rail.read'] },
  'RailMembership.delegateBySig': { harmless: 'An expired signature delegates nothing: the member keeps the vote.' },
  'RailTimelock._isUnopposed': { duties: ['rail.object'] },
  'RailTreasury._setBudget': RECORDS,
  'RailTreasury._spendingNow': {
    harmless:
      'The budget renews as the NVM agreed. What was not spent stays in the treasury, and each payment needs a vote.',
  },
  'RailTreasury.isValidSignature': {
    harmless: 'A signature ends when the members’ vote said, and then allows nothing.',
  },
}
