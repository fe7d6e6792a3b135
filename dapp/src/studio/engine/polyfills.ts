/** The worker runs more of the SDK than the pages do. */
import '../../older-browsers.ts'
import { config } from 'zod'

config({ jitless: true }) // a host may apply the pages' content policy to the worker

if (!Object.hasOwn(URL, 'parse'))
  Object.defineProperty(URL, 'parse', { value: (url: string) => (URL.canParse(url) ? new URL(url) : null) })
