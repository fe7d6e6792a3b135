import { inputError } from '@nexus/kit/errors'
import { plainName } from '@nexus/kit/tables/dialect'
import { stationsIn } from './survey.ts'

/** The ID of a station that is given by ID or by name. Without a table of stations, any name is accepted. @throws NexusError `no-station` */
export async function findStationId(name: string, folder: string, file: string | null): Promise<string> {
  const stations = await stationsIn(folder, file)
  const wanted = plainName(name)
  if (wanted === '') throw inputError('no-station', 'the name of the station is empty')
  const byId = stations.get(wanted)
  const fitting = byId ? [byId] : [...stations.values()].filter(one => plainName(one.name) === wanted)
  const [station] = fitting
  if (stations.size === 0) return name.trim()
  if (station !== undefined && fitting.length === 1) return station.id
  const near = fitting.length > 1 ? fitting : [...stations.values()].filter(one => plainName(one.name)[0] === wanted[0])
  const choices = near.slice(0, 5).map(one => one.id)
  throw inputError(
    'no-station',
    `${fitting.length > 1 ? 'several stations are' : 'no station is'} called "${name}"${choices.length > 0 ? `: did you mean ${choices.join(', ')}?` : ': see stations.csv'}`,
    { name, choices },
  )
}
