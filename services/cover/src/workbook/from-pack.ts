/** The reading in an evidence pack, computed again from the pack's raw inputs. */
import { loadMethod } from '@nexus/evidence/aep/bundled-method'
import type { FetchedPack } from '@nexus/evidence/aep/open-pack'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Dataset, Window } from '@nexus/kit/observation'
import { traceDataset } from '../../../../oracles/models/expression/trace.ts'
import { Refusal } from '../../../../oracles/shared/refusal.ts'
import { sealed } from '../sheet/rule.ts'
import { EXPRESSION } from '../sheet/schema.ts'
import { readModelRun } from './from-model.ts'
import { readTrace } from './from-trace.ts'
import type { SeasonMeasurement } from './reading.ts'

/** An early payout gets formulas if the days so far, taken as a whole season, give the index that was certain. */
function readExpression(feed: FeedSpec, dataset: Dataset, window: Window): SeasonMeasurement {
  const trace = traceDataset(feed, dataset, window)
  if (trace.decision.isClosing) return readTrace(trace)
  const { lastDay: _, ...params } = feed.params
  try {
    const soFar = traceDataset({ ...feed, params }, dataset, window)
    const reading = readTrace(soFar)
    if (reading.kind === 'live' && soFar.decision.scaled === trace.decision.scaled)
      return { ...reading, note: 'The season was not over: these days made the payout certain' }
  } catch (error) {
    // A step can need more days than have passed.
    if (!(error instanceof Refusal)) throw error
  }
  return readTrace(trace)
}

/** @throws NexusError `unknown-code`, `code-not-loaded` */
export async function readPack(pack: FetchedPack, feed: FeedSpec): Promise<SeasonMeasurement> {
  const method = await loadMethod(pack, feed)
  if (method === null)
    throw inputError(
      'unknown-code',
      `cannot write a workbook: this version of Nexus lacks the model ${feed.model} ${feed.modelVersion} or the reader of its feed. \`nexus reconstruct\` checks the payout with the pack's own code`,
    )
  const { dataset, window, model } = method
  const { params } = feed
  return sealed(() =>
    feed.model === EXPRESSION
      ? readExpression(feed, dataset, window)
      : readModelRun({ model: feed.model, params, dataset, window, result: model.run(dataset, params, window) }),
  )
}
