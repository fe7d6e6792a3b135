import { describeResidentsRound } from './support/residents-round.ts'

describeResidentsRound({ residents: 30, projects: 4, voters: 8 })
