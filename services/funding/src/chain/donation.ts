import { inputError } from '@nexus/kit/errors'
import { type GiftWish, MAX_GIFT } from './gift.ts'
import { getToken, type RoundTokens } from './tokens.ts'

export interface Donation {
  /** The number of the project in the round, from 0. */
  projectId: number
  /** Base units of the token. */
  assets: bigint
  /** The number of the token in the round. By default 0, the asset of the matching pool. */
  token?: number
}

/** `set` replaces the account's earlier donation to a project, so 0 withdraws it. `add` gives on top of it. */
export type DonationMode = 'set' | 'add'

/** A mistyped `add` must not count as `set`, which can take a donation back. @throws NexusError `usage` */
export function checkMode(mode: DonationMode = 'set'): DonationMode {
  if (mode === 'set' || mode === 'add') return mode
  throw inputError('usage', `unknown mode "${mode}"; use one of: set, add`, { mode })
}

const MAX_PROJECT_ID = 2 ** 32 - 1

/** The contract takes a donation as one packed word: a value outside its field would change another field. @throws NexusError `bad-gift`, `no-such-token` */
export function checkDonations(round: Pick<RoundTokens, 'tokens'>, donations: readonly Donation[]): GiftWish[] {
  const seen = new Set<string>()
  return donations.map(({ projectId, token = 0, assets }) => {
    const invalid = (problem: string) => inputError('bad-gift', problem, { projectId })
    if (!Number.isInteger(projectId) || projectId < 0 || projectId > MAX_PROJECT_ID)
      throw invalid(`invalid projectId ${projectId}: expected the project's number, starting at 0`)
    getToken(round, token)
    if (typeof assets !== 'bigint' || assets < 0n || assets > MAX_GIFT)
      throw invalid(`invalid donation to project ${projectId}: expected a bigint from 0 to ${MAX_GIFT} base units`)
    if (seen.has(`${projectId} ${token}`)) throw invalid(`project ${projectId} is given twice: add up the amounts`)
    seen.add(`${projectId} ${token}`)
    return { projectId, token, assets }
  })
}
