import { zeroAddress } from 'viem'

const DAY = 86_400

/** Settings of the local pool with seasons: covers for 60 days, three times a year. */
export const localSeasons = (firstStartsAt: number) => ({
  firstStartsAt,
  periodSeconds: 120 * DAY,
  coverSeconds: 60 * DAY,
  reportingLagSeconds: 28 * DAY,
  maxDeadlineSeconds: 365 * DAY,
  choiceSeconds: 7 * DAY,
  minJuniorBps: 1_000,
  juniorWeightBps: 20_000,
  minPremiumBps: 10_000,
  minCapitalAssets: 100_000_000_000n,
  firstPool: zeroAddress,
})
