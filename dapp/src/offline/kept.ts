/**
 * Pages that were seen, for times without a network. The finished page is kept, and not the chain's answers: so nothing is checked or sent
 * on old data. Browsers without storage keep nothing.
 */

export interface Kept {
  html: string
  language: string
  direction: string
  /** Unix milliseconds: when it was read from the chain. */
  readAt: number
}

const MAX_PAGES = 30
const folder = new URL('./', location.href).href
const FILES = `nexus files of ${folder}`
const PAGES = `nexus pages of ${folder}`

const keyOf = (hash: string) => `${folder}kept/${encodeURIComponent(hash.replace(/^#\/?|\?.*/g, ''))}`

const loaded = new Set<string>()
new PerformanceObserver(list => {
  for (const { name } of list.getEntries()) if (name.startsWith(`${folder}assets/`)) loaded.add(name)
}).observe({ type: 'resource', buffered: true })

/** Only those that this page has loaded, so they come from the browser's own cache. */
async function keepFiles(): Promise<void> {
  await navigator.serviceWorker.register('offline.js')
  const version = document.querySelector<HTMLScriptElement>('script[src]')?.src ?? ''
  if (!(await caches.match(version, { cacheName: FILES, ignoreVary: true }))) await caches.delete(FILES)
  const files = await caches.open(FILES)
  const there = new Set((await files.keys()).map(({ url }) => url))
  await files.addAll([...new Set([folder, version, ...loaded])].filter(url => !there.has(url)))
}

/** The end of the last `keepFiles`. Calls that overlap would each fetch all files, until the browser refuses the page's own requests. */
let keeping = Promise.resolve()

export async function keepPage(hash: string, page: HTMLElement, readAt: number): Promise<void> {
  const copy = page.cloneNode(true) as HTMLElement
  for (const control of copy.querySelectorAll('form, dialog, button, label, input, fieldset, .sending'))
    control.remove()
  const { lang, dir } = document.documentElement
  const kept: Kept = { html: copy.innerHTML, language: lang, direction: dir, readAt }
  const pages = await caches.open(PAGES)
  await pages.put(keyOf(hash), new Response(JSON.stringify(kept)))
  for (const oldest of (await pages.keys()).slice(0, -MAX_PAGES)) await pages.delete(oldest)
  keeping = keeping.then(keepFiles, keepFiles)
  await keeping
}

export async function keptPage(hash: string): Promise<Kept | null> {
  return (await caches.match(keyOf(hash), { cacheName: PAGES }))?.json() ?? null
}
