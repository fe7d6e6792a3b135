import { basename, dirname, extname, join } from 'node:path'
import { moneyText } from '@nexus/cover/backtest/money'
import { percent } from '@nexus/cover/backtest/report'
import { bpsSchema } from '@nexus/cover/onchain/pools/offer-file'
import { togetherText } from '@nexus/cover/pricing/text'
import type { PriceChange } from '@nexus/cover/programme/next-season'
import { createProgramme, type Programme } from '@nexus/cover/programme/programme'
import { planRenewal, renewProgramme } from '@nexus/cover/programme/renewal'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { parseUtcSeconds } from '@nexus/kit/time'
import { readPoolFile } from '../../pool/pool-file.ts'
import { requireAbsent, writeJson } from '../../shared/files.ts'
import { emit } from '../../shared/output.ts'
import { lineProgress } from '../../shared/progress.ts'
import { parseAddress } from '../../shared/suite.ts'
import { readDesignStudy } from '../backtest/study.ts'
import type { PoolInput, RenewInput } from './options.ts'
import { upgradeDesigns } from './upgrade.ts'

const stem = (file: string) => basename(file, extname(file))

function parseSponsor(text: string | undefined) {
  if (text === undefined) return undefined
  const [, account = '', share] = /^(.+)=\s*([\d.]+)\s*%?$/.exec(text) ?? []
  if (bpsSchema.safeParse(Number(share)).success) return { account: parseAddress(account), percent: Number(share) }
  throw inputError('usage', `invalid --sponsor "${text}": expected an address and 0.01 to 100 per cent, such as 0x…=50`)
}

export async function writePoolFile(input: PoolInput): Promise<void> {
  const { design, more = [], asset, complaintBond, manager, startsAt, sponsor, upgrade, out, json, ...sale } = input
  const file = out ?? join(dirname(design), `${stem(design)}-${sale.year}-pool.json`)
  const pool = {
    file,
    asset,
    manager: parseAddress(manager),
    startsAt: parseUtcSeconds(startsAt),
    complaintBond,
    sponsor: parseSponsor(sponsor),
    sale,
  }
  await requireAbsent(file) // people add to a pool file by hand
  if (upgrade) await upgradeDesigns([design, ...more])
  const studies = await Promise.all([design, ...more].map(path => readDesignStudy(path)))
  const progress = lineProgress(process.stderr)
  const { pool: written, ...programme } = await createProgramme(studies, pool, progress.show).finally(progress.end)
  await writeJson(file, written)
  const lines = programme.offers.map((offer, n) => {
    const { design, place, phases, premiumPercent, premiumAssets, sumInsuredAssets, limit, shareOfWorstYears } = offer
    const name = more.length > 0 && design !== place ? `${design}, ${place}` : place
    const parts = phases.length > 1 ? ` (${phases.map(phase => phase.name).join(', ')})` : ''
    const share = shareOfWorstYears === null ? '' : `; ${percent(shareOfWorstYears)} of the worst years`
    return `offer ${n}: ${name}${parts}: premium ${premiumPercent} %, or ${moneyText(premiumAssets, limit)} for a sum insured of ${moneyText(sumInsuredAssets, limit)}${share}`
  })
  emit(json === true, { ...programme, file }, () => reviewText(programme, lines, file))
}

export async function renewPoolFile(input: RenewInput): Promise<void> {
  const renewal = planRenewal(await readPoolFile(input.pool), input.pool, input)
  const [old, year] = [`${renewal.expiring.origin.year}`, `${renewal.input.sale.year}`]
  const name = stem(input.pool)
  const file =
    input.out ?? join(dirname(input.pool), `${name.includes(old) ? name.replace(old, year) : `${name}-${year}`}.json`)
  await requireAbsent(file)
  const fetched = input.offline
    ? []
    : await (await import('./update-histories.ts')).updateHistories(renewal.designs, input)
  if (input.upgrade) await upgradeDesigns(renewal.designs)
  const studies = await Promise.all(renewal.designs.map(path => readDesignStudy(path)))
  const progress = lineProgress(process.stderr)
  const { pool, ...programme } = await renewProgramme(renewal, studies, file, progress.show).finally(progress.end)
  await writeJson(file, pool)
  programme.notes.push(...fetched)
  const lines = [
    `From ${old} to ${year}; sales begin on ${pool.startsAt}. For the loss ratio and return of ${old}: nexus pool show POOL`,
    ...programme.changes.map(changeText),
  ]
  emit(input.json === true, { ...programme, file }, () => reviewText(programme, lines, file))
}

function changeText({ name, before, after }: PriceChange, n: number): string {
  if (before === null) return `offer ${n}: ${name}: new, premium ${after.premiumPercent} %`
  return `offer ${n}: ${name}: premium ${after.premiumPercent} % (was ${before.premiumPercent}), expected loss ${after.expectedLossPercent} % (was ${before.expectedLossPercent ?? 'not stated'}), history to ${after.lastYear}`
}

const reviewText = (programme: Omit<Programme, 'pool'>, lines: readonly string[], file: string): string =>
  [
    ...programme.implausible,
    ...lines,
    ...(programme.together ? [togetherText(programme.together)] : []),
    ...new Set(programme.offers.flatMap(({ place, doubts }) => doubts.map(doubt => `${place}: ${doubt}`))),
    ...programme.skipped.map(({ place, problem }) => `No offer for ${place}: ${problem}`),
    ...programme.notes,
    `Written to ${file}. Next: nexus pool create ${file}`,
  ]
    .map(printable)
    .join('\n')
