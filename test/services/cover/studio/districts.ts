import { rainHistory } from '../../../support/rain-history.ts'

/** Invented daily rain of several districts in one table. Each has its own weather, which later years do not change. */
export function districtHistory(count: number, firstYear: number, lastYear: number) {
  const districts = Array.from({ length: count }, (_, n) => ({
    name: `District ${n + 1}`,
    latitude: (((n * 7) % 30) - 15) / 10,
    longitude: (345 + ((n * 11) % 37)) / 10,
    ...rainHistory(firstYear, lastYear, 7_919 * (n + 1)),
  }))
  const rows = districts.map(({ name, csv }) => csv.slice(csv.indexOf('\n') + 1).replace(/^(?=\d)/gm, `${name},`))
  const places = districts.map(({ name, latitude, longitude }) => `${name},${latitude},${longitude}\n`)
  return {
    districts,
    csv: `station,date,rain (mm)\n${rows.join('')}`,
    placesCsv: `district,latitude,longitude\n${places.join('')}`,
    /** The rain from March to May of each year. */
    totals: (district: number) =>
      Array.from(
        { length: lastYear - firstYear + 1 },
        (_, n) => districts[district]?.total(`${firstYear + n}-03-01`, `${firstYear + n}-05-31`) ?? 0,
      ),
  }
}
