import { basename, dirname, extname, join, relative, resolve, sep } from 'node:path'
import { moneyText } from '@nexus/cover/backtest/money'
import { listHistorySources, listPricedHistories } from '@nexus/cover/design/history-sources'
import { createPoolFile, offerDesign } from '@nexus/cover/design/offers'
import { printable } from '@nexus/kit/printable'
import { parseUtcSeconds } from '@nexus/kit/time'
import { requireAbsent, writeJson } from '../../shared/files.ts'
import { emit } from '../../shared/output.ts'
import { lineProgress } from '../../shared/progress.ts'
import { parseAddress } from '../../shared/suite.ts'
import { readDesignStudy } from '../backtest/study.ts'
import type { PoolInput } from './options.ts'

export async function writePoolFile(input: PoolInput): Promise<void> {
  const { design, year, asset, complaintBond } = input
  const manager = parseAddress(input.manager)
  const startsAt = parseUtcSeconds(input.startsAt)
  const file = input.out ?? join(dirname(design), `${basename(design, extname(design))}-${year}-pool.json`)
  await requireAbsent(file) // people add to a pool file by hand
  const study = await readDesignStudy(design)
  const progress = lineProgress(process.stderr)
  const offered = await offerDesign(study, input, progress.show).finally(progress.end)
  const { implausible, offers, operatorsPercent, basis, skipped } = offered
  const fromPoolFile = (history: string) =>
    relative(dirname(file), resolve(dirname(design), history)).replaceAll(sep, '/')
  const standIns = [...listHistorySources(study.catalogue, study.design, offers)]
  const sources = Object.fromEntries(standIns.map(([dataset, history]) => [dataset, fromPoolFile(history)]))
  const histories = listPricedHistories(study.design, offered).map(one => ({ ...one, data: fromPoolFile(one.data) }))
  await writeJson(
    file,
    createPoolFile({ asset, manager, startsAt, complaintBond, operatorsPercent, sources, histories, offers }),
  )
  const priced = basis.map((one, n) => ({ ...one, premiumPercent: offers[n]?.premiumPercent }))
  const { limit } = study.design
  emit(input.json === true, { implausible, file, offers: priced, skipped }, () =>
    [
      ...implausible,
      ...priced.map(
        ({ place, phases, premiumPercent, premiumAssets, sumInsuredAssets }, n) =>
          `offer ${n}: ${place}${phases.length > 1 ? ` (${phases.map(({ name }) => name).join(', ')})` : ''}: premium ${premiumPercent} %, or ${moneyText(premiumAssets, limit)} for a sum insured of ${moneyText(sumInsuredAssets, limit)}`,
      ),
      ...new Set(basis.flatMap(({ place, doubts }) => doubts.map(doubt => `${place}: ${doubt}`))),
      ...skipped.map(({ place, problem }) => `No offer for ${place}: ${problem}`),
      ...(operatorsPercent
        ? [`Operators get ${operatorsPercent} % of each premium. Only a loading adds that to the price`]
        : []),
      `Written to ${file}. Next: nexus pool create ${file}`,
    ]
      .map(printable)
      .join('\n'),
  )
}
