/** The index of a simple model on several gauges, by the period: each station's own index, and then their median. */
import type { IndexResult } from '@nexus/kit/observation'
import { divideHalfAway, format } from '../../../../oracles/shared/decimal.ts'
import { parseGauges } from '../../../../oracles/sources/variables/gauges.ts'
import type { Computed, ComputeInput } from './compute.ts'
import { refusalAsInputError } from './refusal.ts'

/** A low index of these is a drought. Of the others, a high one is the event. */
const OF_SHORTFALL = ['rain-sum', 'rain-after-start', 'rain-of-normal', 'spi']

export const isOfGauges = ({ feed: { source }, inputs }: Pick<ComputeInput, 'feed' | 'inputs'>): boolean =>
  source.adapter === 'stations' && inputs.length === 1 && ['rain', 'level'].includes(`${source.options['metric']}`)

/** Of a pair, the index that denies the event counts. More than half of the stations need an index. */
export async function computeByStation(
  { catalogue, feed, window, inputs }: ComputeInput,
  lastsMinutes: string | null,
): Promise<Computed> {
  const { run } = await catalogue.model(feed.model, feed.modelVersion).load()
  const { name = '', bytes = new Uint8Array() } = inputs[0] ?? {}
  try {
    const dataset = parseGauges(bytes, { ...feed.source.options, lastsMinutes })
    const read = [{ name, understood: dataset.understood }]
    const stations = [...Map.groupBy(dataset.observations, ({ attributes }) => attributes['station']).values()]
    // An expression judges its gauges by itself.
    if (feed.model === 'expression' || stations.length < 2)
      return { dataset, read, result: run(dataset, feed.params, window) }
    const results = stations.map(observations => run({ ...dataset, observations }, feed.params, window))
    const joined = joinResults(results, OF_SHORTFALL.includes(feed.model))
    const each = `stations: ${results.map(({ index }) => index.value ?? 'none').join(' / ')}`
    return {
      dataset,
      read,
      result: { ...joined, quality: { ...joined.quality, flags: [...joined.quality.flags, each] } },
    }
  } catch (error) {
    throw refusalAsInputError(error, { input: name })
  }
}

function joinResults(results: readonly IndexResult[], isLowTheEvent: boolean): IndexResult {
  const units = ({ index }: IndexResult) => BigInt(index.scaled ?? 0)
  const known = results.filter(({ index }) => index.scaled !== null).sort((a, b) => Number(units(a) - units(b)))
  const lacking = results.find(({ index }) => index.scaled === null)
  if (lacking && 2 * known.length <= results.length) return lacking
  const [low, high] = [known[(known.length - 1) >> 1], known[known.length >> 1]] as [IndexResult, IndexResult] // most are known
  if (known.length === 2) return isLowTheEvent ? high : low
  const sum = units(low) + units(high)
  const median = sum < 0n ? -divideHalfAway(-sum, 2n) : divideHalfAway(sum, 2n)
  return { ...low, index: { ...low.index, scaled: `${median}`, value: format(median, low.index.decimals) } }
}
