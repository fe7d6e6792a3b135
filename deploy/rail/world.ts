/** A rail's file, with what the folder and the chain have of it. */

import { readSeasonState } from './generation.ts'
import type { RailInput } from './input.ts'
import { type RailModel, readModels } from './models.ts'
import { type RailPool, readPools } from './pools.ts'
import { type RailRound, readRound } from './round.ts'
import type { RailState } from './state.ts'

export interface RailWorld extends RailState {
  models: RailModel[]
  /** One for each cover and plan, in the file's year. */
  pools: RailPool[]
  round: RailRound | undefined
}

export async function readRailWorld(input: RailInput): Promise<RailWorld> {
  const state = await readSeasonState(input)
  const [models, pools, round] = await Promise.all([readModels(state), readPools(state), readRound(state)])
  return { ...state, models, pools, round }
}
