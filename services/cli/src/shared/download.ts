import { createDownloader, type Downloader, type Progress } from '@nexus/evidence/packs/downloader'
import type { FetchRules } from '@nexus/evidence/packs/fetch-rules'
import { readLogin } from '@nexus/evidence/packs/login'
import { printable } from '@nexus/kit/printable'

const megabytes = (bytes: number): string => (bytes / 1e6).toFixed(1)

/** Shows downloads on a terminal, in one line that goes away when a download ends. */
export function downloadProgress(
  output: Pick<NodeJS.WriteStream, 'isTTY' | 'columns' | 'write'> = process.stderr,
): (progress: Progress) => void {
  let [count, shown] = [0, '']
  function textOf(progress: Progress): string {
    if (progress.kind === 'done' || progress.kind === 'failed') return ''
    if (progress.kind === 'retrying')
      return `Trying again in ${Math.ceil(progress.waitMs / 1000)} s: ${progress.reason}`
    const total = progress.totalBytes === null ? '' : ` of ${megabytes(progress.totalBytes)}`
    return `Download ${count + 1}: ${megabytes(progress.bytes)}${total} MB from ${new URL(progress.url).host}`
  }
  return progress => {
    if (progress.kind === 'done') count++
    if (!output.isTTY) return
    const text = printable(textOf(progress)).slice(0, (output.columns || 80) - 1)
    if (text !== shown) output.write(`\r\u001b[K${text}`)
    shown = text
  }
}

/** A downloader with progress. The login goes only to the origin of the first address that it is asked for. */
export function commandDownloader({
  rules,
  loginFile,
}: {
  rules?: FetchRules | undefined
  loginFile?: string | undefined
} = {}): Downloader {
  let made: Downloader | undefined
  function downloaderFor(url: string): Downloader {
    made ??= createDownloader({
      rules,
      login: loginFile === undefined ? undefined : readLogin(loginFile, url, rules?.login),
      onProgress: downloadProgress(),
    })
    return made
  }
  return {
    get: async (url, options) => downloaderFor(url).get(url, options),
    post: async (url, json) => downloaderFor(url).post(url, json),
    pages: async (url, options) => downloaderFor(url).pages(url, options),
    file: async (url, options) => downloaderFor(url).file(url, options),
  }
}
