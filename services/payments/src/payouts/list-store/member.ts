import type { ListStore } from '@nexus/cover/runs/list'
import { readLists } from '@nexus/cover/runs/stores'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { FastifyInstance } from '@nexus/runtime/http/server'
import { httpTransport } from '@nexus/runtime/http/transport'
import { type Clock, systemClock } from '@nexus/runtime/service/clock'
import type { Frame } from '@nexus/runtime/service/frame'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import type { Loop } from '@nexus/runtime/service/loop'
import type { MemberConfig } from '../../formats/config/bridge.ts'
import { fetchRates } from '../../policies/local-currency/rate-file.ts'
import { openBlobs } from './blobs.ts'
import { downloadWith } from './download.ts'
import type { ListDomain, ListSigner } from './protocol.ts'
import { createListPublisher } from './publisher.ts'
import { openRateFiles } from './rate-files.ts'
import { addListRoutes } from './routes.ts'

export interface MemberLists extends ListStore {
  /** Stores files of this operator's own, each under its SHA-256. @param quota the name of the daily quota that they count against */
  keepOwn(files: readonly Uint8Array[], quota?: string): void
  /** Takes lists in, serves them, and copies them to the public store. Call it before the server listens. */
  serve(server: FastifyInstance, frame: Pick<Frame, 'keep' | 'repeat'>): void
}

type Config = Pick<MemberConfig, 'lists'> & {
  chain: ListDomain
  providers: readonly Pick<MemberConfig['providers'][number], 'address'>[]
}

const PUBLISH_EVERY_MS = 600_000
/** What a member fetches has a quota too, since another operator could serve lists without end. */
const FETCHED = 'other stores'

/** An operator's lists. `get` fetches and keeps those that it missed. `publish` stores a list at this operator only. */
export function openMemberLists(
  { chain, providers, lists = {} }: Config,
  { store, account, log, clock = systemClock }: { store: Store; account: ListSigner; log: Log; clock?: Clock },
): MemberLists {
  const blobs = openBlobs(store, clock, lists.maxMegabytesPerDay)
  const transport = httpTransport()
  let publisher: Loop | undefined
  const onStored = () => publisher?.wake()

  function keepFetched(hash: string, bytes: Uint8Array): void {
    try {
      blobs.keep(bytes, FETCHED)
      onStored()
    } catch (error) {
      log.warn({ hash, ...errorFields(error) }, 'a fetched list is used, but not kept')
    }
  }
  const others = lists.stores ?? []
  const own = lists.publish ? [lists.publish.publicUrl] : []
  const download = downloadWith(transport)
  const { get } = readLists(
    { publicStores: [...others, ...own] },
    { download, cache: { get: blobs.read, set: keepFetched } },
  )
  const rates = openRateFiles(store, clock, rate => fetchRates([...own, ...others], rate, download))

  function keepOwn(files: readonly Uint8Array[], quota = account.address.toLowerCase()): void {
    for (const bytes of files) blobs.keep(bytes, quota)
    onStored()
  }

  return {
    get,
    keepOwn,
    publish: async ({ head, chunks }) => keepOwn([...chunks, head]),
    serve(server, { keep, repeat }) {
      keep('requests for lists', transport)
      const mayStore = (signer: string) =>
        [...providers.map(({ address }) => address), ...(lists.publishers ?? [])].some(
          one => one.toLowerCase() === signer,
        )
      addListRoutes(server, { domain: chain, account, blobs, rates, mayStore, onStored })
      if (lists.publish)
        publisher = repeat(
          'publish',
          PUBLISH_EVERY_MS,
          createListPublisher({ clock, log, database: store }, blobs, rates, lists.publish),
        )
    },
  }
}
