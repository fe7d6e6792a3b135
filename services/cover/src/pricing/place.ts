import { backtest } from '../backtest/backtest.ts'
import type { Measured } from '../backtest/measured.ts'
import type { Study } from '../backtest/study.ts'
import { DEFAULT_WAITING_DAYS } from '../design/sale.ts'
import { placeKey } from './moves.ts'
import { moveDataset, type Series, splitSeries, summariseSeries } from './variables.ts'

/** The back-test of one place, as a technical price needs it: first with a summary of its variables, then with these moved. */
export async function backtestForPrice(study: Study, measured: Measured) {
  const asItWas = backtest(measured.cover)
  if (study.moves) {
    const moves = study.moves.get(placeKey(study))
    return moves ? backtest(await measured.replay(dataset => moveDataset(dataset, asItWas.years, moves))) : asItWas
  }
  const { waitingDays = DEFAULT_WAITING_DAYS, design } = study
  const fromYear = design.written.pricing?.fromYear ?? 0
  const seasons = asItWas.years.filter(({ year, payout }) => payout !== null && year >= fromYear)
  return { ...asItWas, variables: listSeries(measured).map(series => summariseSeries(series, seasons, waitingDays)) }
}

/** The mean size of events is no climate: how often they come matters as much. */
const EVENT_MODELS = ['quake-max-magnitude', 'storm-pressure']

function listSeries({ dataset, facts }: Measured): Series[] {
  return EVENT_MODELS.includes(facts.code.model.id) ? [] : splitSeries(dataset)
}
