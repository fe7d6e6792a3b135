/** Loaded before each command and service. It gives the process the simulation's clock, and records what the process uses. */
import { subscribe } from 'node:diagnostics_channel'
import { readFileSync, watch, writeFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { isMainThread } from 'node:worker_threads'

const { MACHINE_FOLDER: folder, MACHINE_CRASH_MS: crashMs, MACHINE_PATCHES: patches, NEXUS_RPC: rpcUrl } = process.env
const command = process.argv.slice(2).join(' ')
/** The source never lies to the fourth operator. */
const isHonest = command.includes('operator-4/')
const MIN_LONG_SLEEP_MS = 3_000
/** Sleeps of a service's loops, which end when the calendar skips them. Timeouts of requests do not. */
const sleeps = new Map()

function followCalendar() {
  const readCalendar = () => JSON.parse(readFileSync(`${folder}/clock/calendar.json`, 'utf8'))
  let calendar = readCalendar()
  const realNow = Date.now
  const trueNow = () => realNow() + calendar.offsetMs
  Date.now = () => trueNow() + (calendar.wrong && command.includes(calendar.wrong.service) ? calendar.wrong.byMs : 0)
  globalThis.Date = new Proxy(Date, {
    construct: (target, args, made) => Reflect.construct(target, args.length > 0 ? args : [Date.now()], made),
  })
  const { setTimeout: set, clearTimeout: clear } = globalThis
  globalThis.setTimeout = (callback, ms, ...args) => {
    const timer = set(callback, ms, ...args)
    if (callback.name === 'done' && ms >= MIN_LONG_SLEEP_MS) sleeps.set(timer, { callback, endsAt: trueNow() + ms })
    return timer
  }
  globalThis.clearTimeout = timer => {
    sleeps.delete(timer)
    clear(timer)
  }
  watch(`${folder}/clock`, () => {
    calendar = readCalendar()
    // Two observatories would otherwise look at the same instant, which real ones seldom do.
    if (command.includes('2-observatory/')) return
    for (const { callback, endsAt } of [...sleeps.values()]) if (endsAt <= trueNow()) callback()
  }).unref()
}

function recordUsage() {
  const { host } = new URL(rpcUrl)
  let requests = 0
  subscribe('http.client.request.created', ({ request }) => {
    if (isHonest) request.setHeader('x-honest', '1')
    if (request.getHeader('host') === host) requests++
  })
  subscribe('undici:request:create', ({ request }) => {
    if (isHonest) request.addHeader('x-honest', '1')
    if (`${request.origin}` === rpcUrl) requests++
  })
  const save = () => {
    const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage()
    const usage = { command, requests, seconds: (userCPUTime + systemCPUTime) / 1e6, peakBytes: 1_024 * maxRSS }
    try {
      writeFileSync(`${folder}/usage/${process.pid}.json`, JSON.stringify(usage))
    } catch (error) {
      if (error.code !== 'EFBIG') throw error // the disk is full
    }
  }
  setInterval(save, 10_000).unref()
  process.on('exit', save)
}

/** See old-faults.ts. */
function loadPatched(url, context, load) {
  const loaded = load(url, context)
  for (const [file, text, replacement] of JSON.parse(patches))
    if (url.endsWith(`/services/${file}.js`)) {
      if (!`${loaded.source}`.includes(text)) throw new Error(`${file} no longer has "${text}": update old-faults.ts`)
      loaded.source = `${loaded.source}`.replace(text, replacement)
    }
  return loaded
}
if (patches) registerHooks({ load: loadPatched })

// A pack's own code runs without access to files.
if (!process.permission && isMainThread) {
  // These make certificates, which TLS checks by the real clock.
  if (!/^(deploy|node join) /.test(command)) followCalendar()
  recordUsage()
  if (crashMs) setTimeout(() => process.kill(process.pid, 'SIGKILL'), Number(crashMs)).unref()
}
