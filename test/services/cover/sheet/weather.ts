/** Made-up weather in whole tenths, so that the references compute exactly. */
export interface Day {
  date: string
  rain: number
  tmax: number
  tmin: number
  pet: number
}

export function seeded(seed: number): () => number {
  let state = seed
  return () => {
    state = (state * 48_271) % 2_147_483_647
    return state / 2_147_483_647
  }
}

export function listDates(first: string, last: string): string[] {
  const length = (Date.parse(last) - Date.parse(first)) / 86_400_000 + 1
  return Array.from({ length }, (_, n) => new Date(Date.parse(first) + n * 86_400_000).toISOString().slice(0, 10))
}

export function makeWeather(first: string, last: string): Day[] {
  const random = seeded(20_240_229)
  return listDates(first, last).map(date => {
    const [year = 0, month = 0] = date.split('-').map(Number)
    const usual = month === 1 ? 20 : month >= 4 && month <= 6 ? 405 : 250
    const tmax = usual + 14 * (year % 4) + Math.floor(random() * 40)
    const rain = random() < 0.02 + 0.11 * (year % 5) ? Math.floor(random() * 260) : 0
    return { date, rain, tmax, tmin: tmax - 110 - Math.floor(random() * 20), pet: 35 + Math.floor(random() * 20) }
  })
}

export const weatherTable = (days: readonly Day[]): string =>
  `date,rain (mm),tmax (°C),tmin (°C),pet (mm)\n${days.map(({ date, ...values }) => `${[date, ...Object.values(values).map(value => (value / 10).toFixed(1))]}\n`).join('')}`
