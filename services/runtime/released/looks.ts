export { createPoller as createLooks, idleMsOf, type Poller as Looks } from '../src/polling.ts'
