import type { DecodedCall } from '../decode.ts'
import type { SentenceKey } from './texts.ts'

const SAFEGUARDS: ReadonlySet<string> = new Set<SentenceKey>([
  'seatKey',
  'classAtOnce',
  'classDelayed',
  'transferClass',
  'targetPlain',
  'targetCarrier',
  'targetProtected',
  'removeConditions',
  'executionDelay',
  'closeTarget',
  'authority',
  'newRecipient',
  'setClerk',
  'addArbiterIssuer',
  'waivePay',
  'waiveBudget',
  'waiveSign',
  'waive',
  'signHash',
  'weights',
  'proposalThreshold',
  'quorum',
  'recover',
  'recoverSafe',
  'superQuorum',
  'guardian',
  'noGuardian',
  'timelockDelay',
  'setVault',
])

/** Whether a call changes who can decide or pay, in a way that no balance, role or owner shows. Its sentence is then a warning too. */
export const changesSafeguard = ({ sentence }: DecodedCall): boolean => SAFEGUARDS.has(sentence?.key ?? '')
