import type { Deadlines } from './row.ts'

const voting = { duties: ['complaint.commit', 'complaint.handOver', 'complaint.commitVote'] } as const
const revealing = { duties: ['complaint.reveal', 'complaint.revealVote'] } as const
const drawing = { duties: ['complaint.advance', 'complaint.advanceHearing'] } as const
const orders = {
  duties: ['complaint.collect', 'complaint.apologise', 'complaint.correct', 'complaint.proceed'],
} as const

export const deadlines: Deadlines = {
  'ArbiterRegister._leave': { duties: ['complaint.rejoin', 'complaint.releaseStake'] },
  'ArbiterRegister._requirePast': { harmless: 'It refuses a view of the present or the future.' },
  'ArbiterRegister.declareConflict': { harmless: 'It records when a conflict was declared.' },
  'ArbiterRegister.join': { duties: ['complaint.enlist', 'complaint.credential'] },
  'ArbiterRegister.list': { duties: ['complaint.enlist'] },
  'ArbiterRegister.release': { duties: ['complaint.releaseStake'] },
  'BlockHistory.current': drawing,
  'BlockHistory.hashOf': drawing,
  'GrievanceDesk._season': { harmless: 'A new season only lowers the price of filing.' },
  'GrievanceDesk.bondFor': { harmless: 'It prices a filing, which the filer sees before she sends it.' },
  'GrievanceOrders._isLive': { duties: ['complaint.proceed'] },
  'GrievanceOrders._running': orders,
  'GrievanceOrders.issue': orders,
  'GrievanceOrders.miss': orders,
  'GrievanceOrders.proceed': { duties: ['complaint.proceed'] },
  'GrievancePanels._areCommitsOver': revealing,
  'GrievancePanels._requireCommits': voting,
  'GrievancePanels.draw': voting,
  'GrievancePanels.isOver': { duties: [...revealing.duties, ...drawing.duties] },
  'GrievancePanels.reveal': revealing,
  'GrievanceRail._convene': { duties: ['complaint.advance'] },
  'GrievanceRail._drawAfter': { duties: ['complaint.advance'] },
  'GrievanceRail._period': { harmless: 'A new period only renews what the reserve can pay to arbiters.' },
  'GrievanceRail._record': { harmless: 'It adds the length of a closed case to the statistics.' },
  'GrievanceRail._rule': { duties: ['complaint.appeal'] },
  'GrievanceRail.advance': { duties: ['complaint.advance'] },
  'GrievanceRail.answer': { duties: ['complaint.answer'] },
  'GrievanceRail.appeal': { duties: ['complaint.appeal'] },
  'GrievanceRail.open': { duties: ['complaint.answer'] },
  'GrievanceRail.settle': { duties: ['complaint.settle'] },
  'RespondentBonds._startNotice': { duties: ['complaint.releaseBond'] },
  'RespondentBonds.commit': { harmless: 'When a commitment ends, the bond stays until its owner gives notice.' },
  'RespondentBonds.release': { duties: ['complaint.releaseBond'] },
  'RespondentBonds.slash': {
    harmless: 'After a commitment, the bond pays only settlements that its owner has signed.',
  },
  'TimedPanels.drawBlockAt': drawing,
}
