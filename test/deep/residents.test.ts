import { describeResidentsRound } from '../dapp/support/residents-round.ts'

describe("a city's round (full)", () => describeResidentsRound({ residents: 5_000, projects: 40, voters: 500 }))
