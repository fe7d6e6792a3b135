import { subscribe } from 'node:diagnostics_channel'
import { readFileSync, watch, writeFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { setFlagsFromString } from 'node:v8'
import { isMainThread } from 'node:worker_threads'

const { MACHINE_FOLDER: folder, MACHINE_CRASH_MS: crashMs, MACHINE_PATCHES: patches, NEXUS_RPC: rpcUrls } = process.env
/** `real`, `running` for the calendar's date at real speed, or `stepped`: then only the calendar ends a sleep. */
const clock = process.env.MACHINE_CLOCK ?? 'stepped'
const command = process.argv.slice(2).join(' ')
/** The source never lies to the fourth operator. */
const isHonest = /operator-4(-g2)?\//.test(command)
const MIN_LONG_SLEEP_MS = 500
const NEVER_MS = 2 ** 31 - 1
/** Sleeps of a service's loops. Timeouts of requests, and the pauses between them, keep to real time. */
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
  // A node times its services' recovery by this.
  if (command.startsWith('node run')) {
    const [elapsed, { offsetMs }] = [performance.now.bind(performance), calendar]
    performance.now = () => elapsed() + calendar.offsetMs - offsetMs
  }
  const { setTimeout: set, clearTimeout: clear } = globalThis
  globalThis.setTimeout = (callback, ms, ...args) => {
    const isSleep = callback.name === 'done' && ms >= MIN_LONG_SLEEP_MS && !new Error().stack.includes('/rate-limit.js')
    const timer = set(callback, isSleep && clock === 'stepped' ? NEVER_MS : ms, ...args)
    if (isSleep) sleeps.set(timer, { callback, endsAt: trueNow() + ms })
    return timer
  }
  globalThis.clearTimeout = timer => {
    sleeps.delete(timer)
    clear(timer)
  }
  watch(`${folder}/clock`, () => {
    calendar = readCalendar()
    // Two observatories would otherwise look at the same instant, which real ones seldom do.
    if (/-2(-g2)?-observatory\//.test(command) && calendar.isFirstLook) return
    for (const { callback, endsAt } of [...sleeps.values()]) if (endsAt <= trueNow()) callback()
  }).unref()
}

function recordUsage() {
  const hosts = rpcUrls.split(',').map(url => new URL(url).host)
  let requests = 0
  subscribe('http.client.request.created', ({ request }) => {
    if (isHonest) request.setHeader('x-honest', '1')
    if (hosts.includes(request.getHeader('host'))) requests++
  })
  subscribe('undici:request:create', ({ request }) => {
    if (isHonest) request.addHeader('x-honest', '1')
    if (hosts.includes(new URL(request.origin).host)) requests++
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

function tuneV8() {
  // V8 takes a process between two ticks for idle. It compacts its heap again and again, and drops code that the next tick needs.
  setFlagsFromString(`--gc-memory-reducer-start-delay-ms=${NEVER_MS} --no-flush-bytecode`)
  if (!process.env.MACHINE_IS_SMALL) return
  // Most functions of a short run never repay their optimisation, and nobody measures its memory.
  setFlagsFromString('--invocation-count-for-turbofan=100000 --heap-growing-percent=200')
}

/** See old-faults.ts. */
function loadPatched(url, context, load) {
  const loaded = load(url, context)
  if (url.includes('/nexus/dist/code/'))
    for (const [text, replacement] of JSON.parse(patches)) loaded.source = `${loaded.source}`.replace(text, replacement)
  return loaded
}
if (patches) registerHooks({ load: loadPatched })

// A pack's own code runs without access to files.
if (!process.permission && isMainThread) {
  if (clock !== 'real') followCalendar()
  tuneV8()
  recordUsage()
  if (crashMs) setTimeout(() => process.kill(process.pid, 'SIGKILL'), Number(crashMs)).unref()
}
