/** The funding round of the file's year, and its register of residents. */
import { placeRegister, readSecret } from '@nexus/funding/residents/open'
import { isRegister } from '@nexus/funding/residents/register'
import { readRoundTerms } from '@nexus/governance/rail/actions/rounds'
import { findMotion, hasFailed, motionKey } from '@nexus/governance/rail/file/proposals'
import type { RoundSettings } from '@nexus/governance/rail/file/schema'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import { dayIn, firstDayFrom } from './days.ts'
import { badRail } from './input.ts'
import { listTreasuryCalls, type RailState } from './state.ts'

export const SECRET_FILE = 'residents.secret'
/** A longer phase is two dates in the wrong order. */
const MAX_PHASE_SECONDS = 183 * DAY

export interface RailRound {
  key: string
  settings: RoundSettings
  times: ReturnType<typeof listTimes>
  /** Each is undefined until it is open. */
  register: Address | undefined
  address: Address | undefined
}

function listTimes({ fileName, year }: RailState, settings: RoundSettings) {
  function next(field: 'contributeFrom' | 'contributeUntil' | 'reviewUntil', from: number): number {
    const at = firstDayFrom(from, settings[field])
    if (at - from <= MAX_PHASE_SECONDS) return at
    throw badRail(
      fileName,
      `round.${field} would be ${formatUtcSeconds(at)}, more than half a year after the date before it: check their order`,
    )
  }
  const applyUntil = dayIn(settings.isInNextYear ? year + 1 : year, settings.applyUntil)
  const contributeFrom = next('contributeFrom', applyUntil)
  const contributeUntil = next('contributeUntil', contributeFrom + 1)
  const reviewUntil = next('reviewUntil', contributeUntil + 1)
  return {
    applyUntil,
    contributeFrom,
    contributeUntil,
    reviewUntil,
    payoutUntil: firstDayFrom(reviewUntil + 1, settings.payoutUntil),
  }
}

const listOpenings = (state: RailState, proposals: RailState['proposals']) =>
  listTreasuryCalls(
    state,
    proposals.filter(one => !hasFailed(one)),
  ).flatMap(call => (call.functionName === 'openRound' ? [call.args[3]] : []))

export async function readRound(state: RailState): Promise<RailRound | undefined> {
  const { network, rail, proposals, year } = state
  const settings = state.file.round
  if (!settings) return undefined
  const key = motionKey('round', year)
  const times = listTimes(state, settings)
  // A round that the members have opened stays that of its year, whatever the file says later.
  const [proposed] = listOpenings(
    state,
    proposals.filter(one => findMotion(one, key)),
  )
  for (const address of rail?.rounds.toReversed() ?? []) {
    const terms = await readRoundTerms(network, address)
    if (terms.applyUntil === (proposed ?? times).applyUntil)
      return { key, settings, times, register: terms.gate, address }
  }
  return { key, settings, times, register: proposed?.gate ?? (await findRegister(state, settings)), address: undefined }
}

/** Letters hold for every round, so a register that the rail has used stays, also without its secret or with another clerk. */
async function findRegister(state: RailState, { register }: RoundSettings): Promise<Address | undefined> {
  const { network, rail, folder, clerk, proposals } = state
  if (typeof register === 'string') {
    if (await isRegister(network, register)) return register
    throw badRail(state.fileName, `round.register: ${register} is not a register of residents`)
  }
  const known = listOpenings(
    state,
    proposals.filter(one => one.state === 'executed'),
  ).map(({ gate }) => gate)
  if (rail && folder.has(SECRET_FILE)) {
    const parties = { clerk, council: register.council, treasury: rail.treasury }
    known.unshift(placeRegister(network, parties, readSecret(folder.at(SECRET_FILE))).address)
  }
  for (const gate of known.toReversed()) if (await isRegister(network, gate)) return gate
  return undefined
}
