/** The tests marked (deep) run the programme's node, and finish its season. */
import { finishSeason } from '../../releases/programme/finish.ts'

describe('the programme that the sixth release left in mid-season', function () {
  this.bail(true)
  // Every other contract still has that release's code, but for the rounds, which give the same results.
  finishSeason('v6', ['ArbiterRegister', 'EvidenceHearings', 'GrievanceRail'])
})
