// For `node --import`: appends the URL of each module that a process or thread loads to the file in NEXUS_TEST_TRACE.
import { appendFileSync } from 'node:fs'
import { registerHooks } from 'node:module'

registerHooks({
  load(url, context, next) {
    if (url.startsWith('file:')) appendFileSync(process.env.NEXUS_TEST_TRACE, `${url}\n`)
    return next(url, context)
  },
})
