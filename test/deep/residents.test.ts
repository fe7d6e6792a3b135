import { describeResidentsRound } from '../dapp/support/residents-round.ts'

describeResidentsRound({ residents: 5_000, projects: 40, voters: 500 })
