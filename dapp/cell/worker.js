/** Serves the app from its cache, and never waits for a network. vite.config.ts puts FILES and VERSION before this. */
const PREFIX = `nexus cash ${self.registration.scope} `
const CACHE = PREFIX + VERSION

async function storeFiles() {
  const cache = await caches.open(CACHE)
  await cache.addAll(FILES.map(file => new Request(file, { cache: 'reload' })))
}

async function takeOver() {
  for (const name of await caches.keys()) if (name.startsWith(PREFIX) && name !== CACHE) await caches.delete(name)
  await self.clients.claim()
}

async function answer(request) {
  const wanted = request.mode === 'navigate' ? './' : request
  return (await caches.match(wanted, { cacheName: CACHE, ignoreVary: true })) ?? fetch(request)
}

self.addEventListener('install', event => event.waitUntil(storeFiles()))
self.addEventListener('activate', event => event.waitUntil(takeOver()))
self.addEventListener('fetch', event => {
  if (event.request.method === 'GET') event.respondWith(answer(event.request))
})
