/** The service worker: without a network, it gives the files of the pages that `kept.ts` has stored. It stores nothing itself. */

/** TypeScript cannot have the types of pages and of workers in one program. */
interface WorkerEvent {
  request: Request
  respondWith(response: Promise<Response>): void
}
declare const self: {
  addEventListener(type: string, listener: (event: WorkerEvent) => void): void
  skipWaiting(): void
  clients: { claim(): void }
  registration: { scope: string }
}

/** A phone can be connected and still get no answer. */
const PATIENCE_MS = 5_000

/** The newest version wherever the network answers. */
async function firstFile(request: Request): Promise<Response> {
  const fresh = fetch(request)
  const kept = await caches.match(self.registration.scope).catch(() => undefined)
  if (!kept) return fresh
  const late = new Promise<Response>(resolve => setTimeout(resolve, PATIENCE_MS, kept))
  return Promise.race([fresh.catch(() => kept), late])
}

/** The name of such a file has a hash of its content. */
const asset = async (request: Request): Promise<Response> =>
  (await caches.match(request, { ignoreVary: true }).catch(() => undefined)) ?? fetch(request)

self.addEventListener('install', () => self.skipWaiting())
self.addEventListener('activate', () => self.clients.claim())
self.addEventListener('fetch', event => {
  const { request } = event
  const { scope } = self.registration
  const [file] = request.url.split(/[?#]/)
  if (file === scope || file === `${scope}index.html`) event.respondWith(firstFile(request))
  else if (file?.startsWith(`${scope}assets/`)) event.respondWith(asset(request))
})

export {}
