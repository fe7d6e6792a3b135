import type { Deadlines } from './row.ts'

const RECORDS = { harmless: 'It only records the time of a call. Nothing happens later by itself.' }
const LIMITS_AWARDS = { harmless: 'It limits new awards, each of which needs a decision. Time alone awards nothing.' }
const CHECKS_TERMS = { harmless: 'It refuses a time that is out of range, which leaves all as it was.' }
const CREDENTIAL = {
  harmless:
    'A credential ends on the day that its issuer set, and none can be issued while it is valid. So nobody can miss a step before that day.',
}
const DECISION = { duties: ['nvm.vote', 'nvm.veto', 'nvm.execute'] } as const
const PAUSE = { duties: ['nvm.pause'] } as const
const CASE = { duties: ['nvm.answerCase', 'nvm.decideCase'] } as const
const SUSPENSION = { duties: ['nvm.decideCase', 'nvm.enforceStanding', 'nvm.restoreStanding'] } as const
const CERTIFICATE = { duties: ['nvm.renewCertificate', 'nvm.ratifyNips', 'nvm.protectCovers'] } as const
const REPLACEMENT = { duties: ['nvm.keepSeat', 'nvm.checkReplacement', 'nvm.completeReplacement'] } as const
const SUCCESSOR = { harmless: 'A successor gets its full vote after a year. The replacement itself was a duty.' }

export const deadlines: Deadlines = {
  'CommonsFund._freeAboveFloor': LIMITS_AWARDS,
  'CommonsFund._leftUnder': LIMITS_AWARDS,
  'CommonsFund._requireEnd': CHECKS_TERMS,
  'CommonsFund._vested': { duties: ['nvm.collectAward'] },
  'CommonsFund.announce': { harmless: 'The seats have decided the new limit. Its notice only delays it.' },
  'CommonsFund.awardCompensation': { duties: ['nvm.appeal', 'nvm.followAppeal'] },
  'CommonsFund.grant': { duties: ['nvm.collectAward'] },
  'CommonsFund.lapse': { duties: ['nvm.collectAward', 'nvm.releaseAward'] },
  'CommonsFund.pledge': { duties: ['nvm.releaseAward'] },
  'CommonsFund.redirectFor': { harmless: 'A signature that is too old leaves the award with its recipient.' },
  'CommonsFund.release': { duties: ['nvm.releaseAward'] },
  'CommonsFund.revoke': RECORDS,
  'CommonsFund.settingOf': LIMITS_AWARDS,
  'CommonsFund.stream': { duties: ['nvm.collectAward'] },
  'CompetenceCredentials._revoke': RECORDS,
  'CompetenceCredentials.issue': CREDENTIAL,
  'CompetenceCredentials.levelAt': CREDENTIAL,
  'ComponentRegistry._isLive': CASE,
  'ComponentRegistry._isSuspended': SUSPENSION,
  'ComponentRegistry._open': CASE,
  'ComponentRegistry._requireAnswer': CASE,
  'ComponentRegistry._statusOf': CERTIFICATE,
  'ComponentRegistry._suspend': SUSPENSION,
  'ComponentRegistry.answer': CASE,
  'ComponentRegistry.certify': CERTIFICATE,
  'ComponentRegistry.suspendUrgently': SUSPENSION,
  'DeviceRegistry._announce': RECORDS,
  'DeviceRegistry._recordAt': { harmless: 'It refuses a test that is too old. The checkers can test again.' },
  'DeviceRegistry._requireQualified': CREDENTIAL,
  'ExpiringPause._requireNotPaused': PAUSE,
  'ExpiringPause._stopUntil': { harmless: 'It counts the time of a stop that only a transaction begins or ends.' },
  'ExpiringPause.extendPause': PAUSE,
  'ExpiringPause.pause': PAUSE,
  'ExpiringPause.pausedSeconds': { harmless: 'It lengthens other deadlines by the time of pauses.' },
  'LostSeats.announce': REPLACEMENT,
  'LostSeats.announcementCount': { harmless: 'Signatures that nobody announced lapse. The seats can sign again.' },
  'LostSeats.complete': REPLACEMENT,
  'LostSeats.underway': REPLACEMENT,
  'NexusGuard._announce': { duties: ['nvm.checkAnnouncement'] },
  'NexusGuard._useAnnouncement': { duties: ['nvm.checkAnnouncement'] },
  'NexusValidationModule._canAnswer': { duties: ['nvm.renewSeat'] },
  'NexusValidationModule._count': DECISION,
  'NexusValidationModule._isLongReady': { duties: ['nvm.veto', 'nvm.execute'] },
  'NexusValidationModule._notePause': PAUSE,
  'NexusValidationModule._requireMayAmend': SUCCESSOR,
  'NexusValidationModule._restsAfter': { harmless: 'The end of a rest lets seats pause again. It pauses nothing.' },
  'NexusValidationModule._stateOf': DECISION,
  'NexusValidationModule.open': DECISION,
  // A signed ballot that nobody sends is no vote, so the duty stays.
  'NexusValidationModule.relayDated': { duties: ['nvm.vote', 'nvm.veto'] },
  'RollingSum.add': LIMITS_AWARDS,
  'RollingSum.inLast': LIMITS_AWARDS,
  'SalesBrake._requireOpenAfter': PAUSE,
  'Seats._activeSeat': { duties: ['nvm.renewSeat'] },
  'Seats._requireTerm': CHECKS_TERMS,
  'Seats.completeReplacement': REPLACEMENT,
  'Seats.newSuccessors': SUCCESSOR,
  'TermsStore.publishFeed': RECORDS,
}
