import { readFileSync } from 'node:fs'
import path from 'node:path'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { accessOf } from '@nexus/evidence/packs/fetch'
import { writeFileDurably } from '@nexus/kit/durable'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { ChainClock } from '@nexus/runtime/localchain/clock'
import { accounts } from './accounts.ts'
import type { RunLayout } from './layout.ts'

/** A clock that first gives each service Seattle's rain up to the new date. So no evidence pack holds a day that has not come yet. */
export function withRecordedRain(clock: ChainClock, layout: RunLayout, catalogue: Catalogue): ChainClock {
  const access = accessOf(catalogue.dataset('vega-seattle-weather'))
  if (access.kind !== 'pinned') throw new Error("Seattle's rain has no copy on this machine")
  const [header, ...rows] = readFileSync(access.path, 'utf8').split(/(?<=\n)/)
  const services = [layout.observatory, ...accounts.operators.map((_, index) => layout.operator(index))]
  const copies = services.map(({ folder }) => path.join(folder, 'sources', path.basename(access.path)))
  let publishedRows = -1
  return {
    ...clock,
    async moveTo(at) {
      const today = formatUtcSeconds(at).slice(0, 10)
      const past = rows.filter(row => row < today)
      if (past.length > publishedRows) {
        await Promise.all(copies.map(file => writeFileDurably(file, Buffer.from(header + past.join('')))))
        publishedRows = past.length
      }
      await clock.moveTo(at)
    },
  }
}
