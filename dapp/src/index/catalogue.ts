interface Named {
  id: string
  title: string
}

const datasets = Object.values(
  import.meta.glob<readonly Named[]>('../../../packs/*/pack.json', { eager: true, import: 'datasets' }),
).flat()
const models = Object.values(
  import.meta.glob<readonly { id: string; unit?: string }[]>('../../../packs/*/pack.json', {
    eager: true,
    import: 'models',
  }),
).flat()

/** The title of a dataset; its own ID where no sector pack names it. */
export const datasetTitle = (id: string): string => datasets.find(one => one.id === id)?.title ?? id

const SEATTLE = { lat: 47.5, lon: -122.3 }
const points = new Map([
  ['vega-seattle-weather', SEATTLE],
  ['ghcn-daily-seatac', SEATTLE],
])

/** Where a dataset of a sector pack is measured, if that is one place. */
export const datasetPoint = (id: string): { lat: number; lon: number } | null => points.get(id) ?? null

/** The unit of a model's index. */
export const unitOf = (model: string): string => models.find(({ id }) => id === model)?.unit ?? ''
