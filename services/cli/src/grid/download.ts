import type { Area } from '@nexus/cover/grid/areas'
import type { Cut } from '@nexus/cover/grid/cut'
import { writeFromSource } from '@nexus/cover/grid/write-table'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { createDownloader } from '@nexus/evidence/packs/downloader'
import { readLogin } from '@nexus/evidence/packs/login'
import { printable } from '@nexus/kit/printable'
import { downloadProgress } from '../shared/download.ts'

export interface DownloadOptions {
  source: string
  areas: readonly Area[]
  variable?: string | undefined
  from?: string | undefined
  to?: string | undefined
  mirror?: string | undefined
  requestsPerSecond?: number | undefined
  /** The file with the token. */
  login?: string | undefined
}

/** Writes or extends the table of some places from a named grid, and shows how far it is. */
export function downloadCells(out: string, options: DownloadOptions): Promise<Cut> {
  const { source, areas, variable = null, from = null, to = null, mirror = null, requestsPerSecond, login } = options
  const progress = longProgress(process.stderr)
  const showRetry = downloadProgress()
  return writeFromSource(
    out,
    {
      catalogue: loadCatalogue(),
      source,
      areas,
      variable,
      from,
      to,
      mirror,
      requestsPerSecond,
      hasLogin: login !== undefined,
      downloaderFor: (rules, url) =>
        createDownloader({
          rules,
          login: login === undefined ? undefined : readLogin(login, url, rules.login),
          onProgress: event => event.kind === 'retrying' && showRetry(event),
          // the table keeps what was fetched; the parts of 16,000 maps would fill 2 GB
          cacheFolder: null,
        }),
    },
    progress.show,
  ).finally(progress.end)
}

const MINUTE_MS = 60_000

/** A download can take hours. A terminal has one line with the time that is left; a log gets a line every minute. */
function longProgress(output: NodeJS.WriteStream) {
  const startMs = Date.now()
  let loggedMs = startMs
  const clear = output.isTTY ? '\r\u001b[K' : ''
  return {
    show(name: string, n: number, all: number): void {
      const nowMs = Date.now()
      const minutes = Math.ceil(((nowMs - startMs) * (all - n)) / n / MINUTE_MS)
      const text = `${n + 1} of ${all}${n < 3 ? '' : `, about ${minutes} min left`}: ${printable(name)}`
      if (!output.isTTY && nowMs - loggedMs < MINUTE_MS) return
      loggedMs = nowMs
      output.write(output.isTTY ? clear + text : `${text}\n`)
    },
    end: () => void (clear !== '' && output.write(clear)),
  }
}
