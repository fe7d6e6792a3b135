import { fileURLToPath } from 'node:url'

// V8 rejects code that was cached under other flags, and `nexus` sets one. So the processes that tests start have a cache apart from Mocha's.
process.env.NODE_COMPILE_CACHE = fileURLToPath(new URL('../../.nexus/compile-cache', import.meta.url))
