import type { Deadlines } from './row.ts'

export const deadlines: Deadlines = {
  'EvidenceBonds.post': { duties: ['staking.withdraw'] },
  'EvidenceBonds.announce': { duties: ['staking.bond', 'staking.announce'] },
  'EvidenceBonds.giveNotice': { duties: ['staking.succeed', 'staking.notice'] },
  'EvidenceBonds.close': { duties: ['staking.succeed', 'staking.notice', 'staking.close'] },
  'EvidenceBonds._close': { duties: ['staking.succeed'] },
  'EvidenceBonds.withdraw': { duties: ['staking.withdraw', 'staking.accuse'] },
  'EvidenceBonds._declareCulpable': { duties: ['staking.accuse'] },
  'EvidenceBonds._isLiable': { duties: ['staking.accuse'] },
  'EvidenceBonds._blame': { duties: ['staking.report'] },
  'EvidenceBonds._requireOpen': { duties: ['staking.report'] },
  'EvidenceBonds.divide': { duties: ['dispute.collect', 'staking.claim'] },
  'EvidenceBonds.keepForHearing': {
    harmless:
      'It ends the right to accuse evidence that nobody has objected to. Nothing is pending, and nobody is known to wait.',
  },
  'FeedFees.open': { harmless: 'It records the start from which a budget pays.' },
  'FeedFees.giveNotice': { duties: ['staking.credit', 'staking.takeBack'] },
  'FeedFees.openForCover': { duties: ['staking.credit'] },
  'FeedFees.takeBack': { duties: ['staking.credit', 'staking.takeBack'] },
  'OracleCommittee.announceConfiguration': { duties: ['staking.bond', 'staking.announce'] },
  'OracleCommittee.setClosed': { duties: ['staking.succeed'] },
  'OracleCommittee.currentConfigVersion': {
    harmless: 'A committee starts at the time that the seats decided. Their vote and veto are duties of the NVM.',
  },
  'OracleCommittee._isQuorum': {
    harmless: 'It refuses a report outside the term of its committee. The successor measures that window.',
  },
  'PoolCompensation._isReplacementOver': { duties: ['staking.report'] },
  'PoolCompensation.listPool': { duties: ['nvm.listPool', 'nvm.listPoolAsAdmin'] },
}
