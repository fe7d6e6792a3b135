import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { RULES } from '@nexus/evidence/stations/rules'
import { expect } from 'chai'
import { nexus } from '../../support/nexus.ts'
import { readSection } from '../../support/page-section.ts'
import { rowsFrom, toa5 } from '../evidence/stations/logger-text.ts'

const page = readSection('docs/how-to/stations.md', 'Find gauges that need a visit')
const blocks = (language: string) =>
  [...page.matchAll(/^```(\w*)\n([\s\S]*?)^```$/gm)].flatMap(([, name, text = '']) => (name === language ? [text] : []))
/** Words as a shell splits them; quotes keep spaces. */
const words = (line: string) => [...line.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, word]) => quoted ?? word ?? '')

const NOW = '2025-12-20 06:00:00'
const places = {
  Ahero: -0.17,
  Sondu: -0.39,
  Kibos: -0.06,
  Nyando: -0.2,
  Kisumu: -0.1,
  Muhoroni: -0.16,
  Awasi: -0.17,
  Koru: -0.19,
}

/** 21 mm fall on each of four afternoons, in steps of ten minutes. */
const showers = (time: string) => (/-1[2468] 15:[0-5]0/.test(time) ? 3.5 : 0)

function recordsOf(station: string) {
  const rows = (last: string, rain: (time: string) => number, battery = 12.6) =>
    rowsFrom('2025-12-01 00:00:00', last, 10, rain, battery)
  if (station === 'Ahero') return rows(NOW, time => (time === '2025-12-10 15:00:00' ? 3.5 : 0))
  if (station === 'Sondu') return rows(NOW, time => (time > '2025-12-19 03:25' ? 0.2 : showers(time)))
  if (station === 'Kibos') return rows('2025-12-18 23:00:00', showers, 11.4)
  return rows(NOW, showers, station === 'Nyando' ? 11.2 : 12.6)
}

describe('the page for technicians', () => {
  let folder: string
  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-stations-page-'))
    const data = path.join(folder, 'loggernet')
    await mkdir(data)
    for (const station of Object.keys(places))
      await writeFile(path.join(data, `${station}_Table1.dat`), toa5(station, recordsOf(station)))
    const rows = Object.entries(places).map(([name, lat]) => `${name.toLowerCase()},${lat},34.92,${name}`)
    await writeFile(path.join(data, 'stations.csv'), `station,latitude,longitude,name\n${rows.join('\n')}\n`)
    await writeFile(path.join(folder, 'covers.csv'), 'cover,station\n1,Kibos\n')
  })
  after(() => rm(folder, { recursive: true, force: true }))

  const answerOf = async (args: readonly string[]) => {
    const { status, stdout, stderr } = await nexus(args, { cwd: folder })
    expect(status, `${args.join(' ')}: ${stderr}`).to.equal(0)
    return stdout
  }

  it('has commands that work, and shows what they answer', async () => {
    const commands = blocks('sh').flatMap(text => text.trim().split('\n'))
    expect(commands).to.have.length(4)
    const [first = ''] = commands
    expect(await answerOf([...words(first).slice(1), '--at', '2025-12-20T06:00Z'])).to.equal(blocks('')[0])
    for (const line of commands) await answerOf(words(line).slice(1))
    const after = await answerOf([...words(first).slice(1), '--json'])
    const { gauges } = JSON.parse(after) as {
      gauges: { station: string; lastVisit: { by?: string; at: string } | null }[]
    }
    const visitOf = (name: string) => gauges.find(({ station }) => station === name)?.lastVisit
    expect(visitOf('ahero')?.by).to.equal('Achieng')
    expect(visitOf('kibos')?.at).to.equal('2025-12-19T13:30:00Z')
  })

  it('states each rule as the command does, and its options', async () => {
    for (const [kind, rule] of Object.entries(RULES)) expect(page).to.contain(`| ${kind.replace('-', ' ')} | ${rule} |`)
    const options = [...page.matchAll(/`(--(?:zone|dates|low-battery|why)[^`]*)`/g)].map(([, option = '']) => option)
    expect(options).to.have.length(5)
    for (const option of options) await answerOf(['station', 'status', '--from', 'loggernet', ...words(option)])
  })

  it('names what can be visited if a name is wrong', async () => {
    const { status, stderr } = await nexus(['station', 'visit', 'Aheroo', '--from', 'loggernet'], { cwd: folder })
    expect(status).to.equal(2)
    expect(stderr).to.contain('no station is called \\"Aheroo\\": did you mean ahero, awasi?')
  })
})
