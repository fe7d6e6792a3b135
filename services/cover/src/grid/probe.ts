import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { rulesOf } from '@nexus/evidence/packs/fetch-rules'
import type { GridProbe } from '@nexus/evidence/packs/grid-request'
import { download } from '@nexus/evidence/packs/http'
import { readLogin } from '@nexus/evidence/packs/login'
import { findMirror, toMirror, withoutMirror } from '@nexus/evidence/packs/mirrors'
import { namedSource, publisherUrl } from '@nexus/evidence/packs/named-sources'
import { NexusError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { ERA5, publishedNamed, sourceOfProduct } from './products.ts'

/** Every product has published a month that is this old. */
const AGE_DAYS = 120
const [MAX_BYTES, TIMEOUT_MS] = [65_536, 60_000]

function locateMap(source: string, at: number): string {
  const grid = publishedNamed(source)
  const [year = '', month = ''] = new Date(at * 1_000).toISOString().split('-')
  return `${grid.url}${grid.fileOf(grid.timesIn(year, month)[0] ?? '')}`
}

/** Reads the first bytes of one map. The Climate Data Store only checks the token, because a job can queue for hours. */
export async function probeGrid(catalogue: Catalogue, { origin, publisher, access, now }: GridProbe): Promise<void> {
  const named = namedSource(catalogue, publisher)
  const root = publisherUrl(named) ?? ''
  const mirror = findMirror(access, root)
  const source = sourceOfProduct(origin) ?? ''
  const isStore = source === ERA5
  const url = toMirror(
    mirror,
    isStore
      ? `${root.replace(/\/$/, '')}/profiles/v1/account/verification/pat`
      : locateMap(source, now - AGE_DAYS * DAY),
  )
  const described = rulesOf(named.service)
  const rules = { ...described, requestsPerSecond: access.requestsPerSecond ?? described.requestsPerSecond }
  try {
    const answer = await download(
      { url, headers: isStore ? { 'content-type': 'application/json' } : {} },
      {
        fetch,
        rules,
        login: access.loginFile === undefined ? undefined : readLogin(access.loginFile, url, rules.login),
        clock: { nowSeconds: () => now },
        timeoutMs: TIMEOUT_MS,
        maxBytes: MAX_BYTES,
        bytesBefore: 0,
        body: isStore ? '{}' : undefined,
        range: isStore ? undefined : [0, 1],
      },
    )
    if (answer.kind === 'refused') throw answer.error
  } catch (error) {
    throw error instanceof NexusError ? withoutMirror(mirror, error) : error
  }
}
