/** The settings that the network's feeds give its services. */
import { observatorySchema, readJobs } from '@nexus/evidence/observatory/config'
import { toRepeatSettings } from '@nexus/evidence/scope/repeats'
import { names } from '../folder.ts'
import { mergeSettings, readPath } from '../overlay.ts'
import type { NetworkFile } from '../schema.ts'
import { readPresent, type Service } from '../service.ts'
import type { World } from '../world.ts'
import { isRetired } from './generation.ts'

/** Your own operators agree to each feed. */
export function describeRepeats(world: World) {
  const { file, folder } = world
  const all = Object.entries(folder.lock.feeds ?? {}).map(([name, { request, valueSecured }]) => {
    const { login, loginFile } = file.feeds?.[name] ?? {}
    const agreed = toRepeatSettings(request)
    const settings = { ...agreed, repeat: { ...agreed.repeat, ...(valueSecured && { valueSecured }) } }
    if (!loginFile) return settings
    // A login opens only the entry's own address.
    const access = { ...settings.access, baseUrl: request.url, login, loginFile }
    return { ...settings, sources: { ...settings.sources, [settings.dataset]: access } }
  })
  const sources: NetworkFile['sources'] = Object.fromEntries(all.flatMap(one => Object.entries(one.sources)))
  const ofRails = folder.lock.railFeeds && !isRetired(world) ? folder.lock.railFeeds : {}
  const repeats = { ...Object.fromEntries(all.map(one => [one.dataset, one.repeat])), ...ofRails }
  return { sources, scope: Object.keys(repeats).length > 0 ? { repeats } : undefined }
}

/** The keeper goes on with the contracts that it has: a person may have added them, and a removed feed has rounds left to record. */
export function withFeedContracts({ folder }: World, keeper: Service): Service {
  if (!folder.lock.feeds) return keeper
  const known = [readPresent(folder, keeper), keeper.settings].flatMap(
    one => readPath(one, ['chain', 'indexRounds']) ?? [],
  )
  const all = [...known, ...Object.values(folder.lock.feeds).map(({ contract }) => contract)]
  const indexRounds = [...new Set(all.map(one => `${one}`.toLowerCase()))].sort()
  const live = Object.values(folder.lock.feeds).map(({ contract }) => contract)
  const endedRounds = folder.lock.endedFeeds?.filter(one => !live.includes(one))
  return {
    ...keeper,
    settings: mergeSettings(keeper.settings, { chain: { indexRounds, ...(endedRounds && { endedRounds }) } }),
  }
}

/**
 * Reads an observatory's jobs as it will. A feed file lies in its folder, or beside the network file.
 * @param fromNetwork gives the observatory's path to a file beside the network file
 * @throws NexusError `bad-config`, `bad-network`
 */
export function withCheckedJobs(
  { file, fileName, folder }: World,
  observatory: Service,
  fromNetwork: (name: string) => string,
): Service {
  const { name, settings } = observatory
  // The paths of a pod are not on this machine.
  if (!settings['jobs'] || file.run === 'helm') return observatory
  const at = (other: string) => folder.at(names.node, name, other)
  const written = observatorySchema.shape.jobs.parse(settings['jobs'])
  const jobs = written.map(job =>
    job.feedFile === undefined || folder.has(at(job.feedFile)) ? job : { ...job, feedFile: fromNetwork(job.feedFile) },
  )
  const packsDir = typeof settings['packsDir'] === 'string' ? at(settings['packsDir']) : undefined
  readJobs(jobs, { file: fileName, chainIds: jobs.flatMap(job => job.chains ?? []), at, packsDir })
  return jobs.every((job, n) => job === written[n]) ? observatory : { ...observatory, settings: { ...settings, jobs } }
}
