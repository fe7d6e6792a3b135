import { readStart } from '@nexus/cover/backtest/node/history-files'
import { recordedArea } from '@nexus/cover/grid/cells'
import { sourceOfProduct } from '@nexus/cover/grid/products'
import { historyPath, keepingCopy, updateResumably } from '@nexus/cover/programme/update-history'
import { downloadCells } from '../../grid/download.ts'
import { readPracticeClock } from '../../shared/practice.ts'
import { askingOf, showingOnlyWaits } from '../../source/asking.ts'
import { readDesignStudy } from '../backtest/study.ts'
import { overPlaces } from '../many-places.ts'
import { gridOfHistory } from './grid.ts'
import type { RenewInput } from './options.ts'

/** Fetches the new season of each history that came from a publisher. @returns notes for the seller */
export async function updateHistories(
  designs: readonly string[],
  { mirror, login, json }: RenewInput,
): Promise<string[]> {
  const notes: string[] = []
  const clock = await readPracticeClock({ mirror })
  const done = new Set<string>()
  for (const file of designs) {
    const { design, catalogue } = await readDesignStudy(file)
    const path = historyPath(design)
    if (path === null || done.has(path)) continue
    done.add(path)
    const grid = await gridOfHistory(path)
    const source = grid && sourceOfProduct(grid)
    if (grid && source) {
      const start = new TextDecoder().decode((await readStart(path)).bytes)
      // The first row has a date, or a year and a month.
      const [, year, month] = /^[^#\n]*?,(\d{4})[-,](\d\d?)\b/m.exec(start) ?? []
      const from = month && `${year}-${month.padStart(2, '0')}`
      // A table of very many places does not list them.
      const { places } = grid.places.length > 0 ? grid : (design.written.grid ?? grid)
      const asked = { source, from, areas: places.map(recordedArea), variable: grid.variable, mirror, login }
      notes.push(await keepingCopy(path, () => downloadCells(path, asked)))
    } else {
      const asking = askingOf(catalogue, { mirror, login }, clock)
      const own = design.places.length > 1 ? showingOnlyWaits(asking) : asking
      notes.push(...(await overPlaces('Fetching', { json }, onPlace => updateResumably(design, own, onPlace))))
    }
  }
  return notes
}
