import { escapeHtml, Markup } from '@nexus/kit/markup'
import { htmlPage } from '@nexus/kit/page'
import type { FastifyInstance } from '@nexus/runtime/http/server'
import type { Clock } from '@nexus/runtime/service/clock'
import type { DeviceConfig } from './config.ts'
import type { Spool } from './spool.ts'
import type { LinkState } from './state/links.ts'
import { createSources, type DeviceState, type ReadSources } from './state/sources.ts'

const STYLE = `
body{font:16px/1.5 system-ui;margin:1rem auto;max-width:56rem;padding:0 1rem}table{border-collapse:collapse;width:100%}
th,td{text-align:left;padding:.4rem .6rem;border-bottom:1px solid #ccc}svg{width:100%;max-height:24rem}text{font-size:12px}strong{color:#a40000}
`

interface Gauge {
  name: string
  place: DeviceConfig['place']
  /** Seconds since the last good reading; undefined if there was none. */
  age: number | undefined
  /** Of the last 24 hours, in mm; undefined if it has no rain gauge. */
  rain: number | undefined
  battery: string | undefined
  problems: readonly string[]
}

interface Deps {
  devices: readonly DeviceConfig[]
  spool: Spool
  clock: Clock
  lowBattery?: number | undefined
  readSources?: ReadSources
  /** Goes above the gauges: markup. */
  warnings?: (() => string) | undefined
}

/** Many readers cost no more than one. */
const SAME_PAGE_MS = 10_000

/** A page for people who look after a few gauges: what each has measured, and which needs a visit. */
export function addPage(server: FastifyInstance, deps: Deps): void {
  const { readSources = createSources(deps, deps) } = deps
  let last = { untilMs: Number.NEGATIVE_INFINITY, html: '' }
  server.get('/', async (_, reply) => {
    const now = deps.clock.nowMs()
    if (now > last.untilMs) {
      const seconds = Math.floor(now / 1_000)
      const { devices, links } = readSources(seconds)
      const above = `${deps.warnings?.() ?? ''}${links.map(linkLine).join('')}`
      last = { untilMs: now + SAME_PAGE_MS, html: pageOf(listGauges(deps.devices, devices, seconds), above) }
    }
    return reply
      .type('text/html; charset=utf-8')
      .header('content-security-policy', "default-src 'none'; style-src 'unsafe-inline'")
      .send(last.html)
  })
}

function linkLine({ kind, name, isConnected, problem }: LinkState): string {
  const state = isConnected ? 'connected' : `<strong>${escapeHtml(problem ?? 'no answer yet')}</strong>`
  return `<p>${kind} ${escapeHtml(name)}: ${state}</p>`
}

/** Of many gauges, those with a problem are shown. */
function listGauges(devices: readonly DeviceConfig[], states: readonly DeviceState[], now: number): Gauge[] {
  const gauges = states.map(
    ({ name, lastReadingAt, lastGoodAt, rain, battery, problems }, i): Gauge => ({
      name,
      place: devices[i]?.place,
      age: lastGoodAt === null ? undefined : Math.max(0, now - lastGoodAt),
      rain: rain?.mm,
      battery: battery ?? undefined,
      problems: [
        ...(lastReadingAt === null && problems.length === 0 ? ['nothing has come yet'] : []),
        ...problems.map(({ message }) => message.replace(`${name}: `, '').replace(/^no readings/, 'silent')),
        ...(rain?.isComplete === false ? ['some rain is unknown'] : []),
      ],
    }),
  )
  return gauges.sort((a, b) => Math.sign(b.problems.length) - Math.sign(a.problems.length)).slice(0, MAX_GAUGES)
}

const MAX_GAUGES = 200
const mm = (amount: number): string => `${Number(amount.toFixed(1))} mm`
const ageText = (seconds: number): string =>
  seconds < 7_200 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3_600)} h`

function pageOf(gauges: readonly Gauge[], warnings = ''): string {
  const ill = gauges.filter(({ problems }) => problems.length > 0)
  const sorted = [...ill, ...gauges.filter(gauge => !ill.includes(gauge))]
  const rows = sorted.map(({ name, age, rain, battery, problems }) =>
    [
      `<th scope="row">${escapeHtml(name)}</th>`,
      `<td>${rain === undefined ? '' : mm(rain)}</td>`,
      `<td>${battery === undefined ? '' : `${escapeHtml(battery)} V`}</td>`,
      `<td>${age === undefined ? '' : `${ageText(age)} ago`}</td>`,
      `<td>${problems.length === 0 ? 'good' : `<strong>${escapeHtml(problems.join('; '))}</strong>`}</td>`,
    ].join(''),
  )
  return htmlPage(
    { title: 'Gauges', style: STYLE, refreshSeconds: 300 },
    new Markup(`${warnings}<h1>${gauges.length} gauges, ${ill.length === 0 ? 'all good' : `${ill.length} to look after`}</h1>
${mapOf(gauges)}
<table><thead><tr><th>Gauge</th><th>Rain, 24 hours</th><th>Battery</th><th>Last good reading</th><th>State</th></tr></thead>
<tbody>${rows.map(row => `<tr>${row}</tr>`).join('\n')}</tbody></table>`),
  )
}

const [WIDTH, HEIGHT, MARGIN] = [640, 320, 40]

/** Where the gauges stand to each other, north above. It needs no map from elsewhere. */
function mapOf(gauges: readonly Gauge[]): string {
  const placed = gauges.flatMap(gauge => (gauge.place ? [{ gauge, place: gauge.place }] : []))
  if (placed.length < 2) return ''
  const [south, north] = edges(placed.map(({ place }) => place[0]))
  const [west, east] = edges(placed.map(({ place }) => place[1]))
  const shrink = Math.cos((((south + north) / 2) * Math.PI) / 180)
  const scale = Math.min(
    (WIDTH - 4 * MARGIN) / ((east - west) * shrink || 1e-9),
    (HEIGHT - 2 * MARGIN) / (north - south || 1e-9),
  )
  const dots = placed.map(({ gauge, place: [latitude, longitude] }) => {
    const x = (MARGIN + (longitude - west) * shrink * scale).toFixed(1)
    const y = (HEIGHT - MARGIN - (latitude - south) * scale).toFixed(1)
    const colour = gauge.problems.length > 0 ? '#a40000' : '#1261a0'
    const label = `${gauge.name}${gauge.rain === undefined ? '' : ` ${mm(gauge.rain)}`}`
    return `<circle cx="${x}" cy="${y}" r="6" fill="${colour}"/><text x="${x}" y="${y}" dx="10" dy="4">${escapeHtml(label)}</text>`
  })
  return `<svg viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img" aria-label="Map of the gauges">${dots.join('')}</svg>`
}

const edges = (numbers: readonly number[]): [number, number] => [Math.min(...numbers), Math.max(...numbers)]
