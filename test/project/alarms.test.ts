import { globSync, readFileSync } from 'node:fs'
import { clearAlarm, listAlarms, raiseAlarm, recordAlarm } from '@nexus/runtime/alarms/alarms'
import { ALARM_CATALOGUE } from '@nexus/runtime/alarms/catalogue'
import { startService } from '@nexus/runtime/service/frame'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { renderAlarms } from '../../scripts/alarms.ts'

const CODE = String.raw`('[a-z-]+'|[A-Z_]+\b)`
/** An alarm, a keeper's overdue work, a group of alarms, a seller's alarm. */
const FORMS = [
  String.raw`\bcode: ${CODE},\s+subject\b`,
  String.raw`\bcode: ${CODE},\s+message\b.*\s*afterSeconds`,
  String.raw`createAlarmGroup\(${CODE}`,
  String.raw`setAlarm\(\s*(?:\w+|\{ account[^}]*\}),\s+${CODE}`,
]
const GATEWAY_FORMS = [String.raw`\bkind: ${CODE},\s+subject\b`, String.raw`\badd\(${CODE}, \x60`]

/** The codes that the source raises. They are no type, because roles of other authors have their own. */
function readRaisedCodes(): string[] {
  const sources = globSync('services/*/src/**/*.ts').map(file => ({ file, text: readFileSync(file, 'utf8') }))
  const all = sources.map(({ text }) => text).join('\n')
  const codes = sources.flatMap(({ file, text }) =>
    [...FORMS, ...(/edge-bridge.src.(alerts|state)/.test(file) ? GATEWAY_FORMS : [])]
      .flatMap(form => [...text.matchAll(new RegExp(form, 'g'))])
      .map(([, code = '']) => {
        if (code.startsWith("'")) return code.slice(1, -1)
        const constant = `const ${code} = '(.*)'`
        return (text.match(constant) ?? all.match(`export ${constant}`))?.[1] ?? `${code} in ${file}`
      }),
  )
  return [...new Set(codes)]
}

describe('alarms', () => {
  const forget = () => {
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
  }
  beforeEach(forget)
  afterEach(forget)

  it('each have one entry in the catalogue, which has no other', () => {
    expect(Object.values(ALARM_CATALOGUE).flatMap(Object.keys).sort()).to.deep.equal(readRaisedCodes().sort())
  })

  it('are on their page', () => {
    expect(readFileSync('docs/reference/alarms.md', 'utf8'), 'run `npm run alarms`').to.equal(renderAlarms())
  })

  it('are logged once with their remedy, while the service runs', async () => {
    const lines: string[] = []
    const log = { ...silentLog, error: (fields: object, msg: string) => lines.push(JSON.stringify({ ...fields, msg })) }
    const service = await startService({ log }, async () => ({}))
    for (const message of ['first', 'again']) raiseAlarm({ code: 'orders-due', subject: 'list', message })
    raiseAlarm({ code: 'flood', subject: 'cellar', message: 'water', remedy: 'Start the pump.' })
    recordAlarm({ code: 'no-ether', subject: 'keeper', message: 'logged by the keeper' })
    await service.stop()
    raiseAlarm({ code: 'no-ether', subject: 'relayer', message: 'after the end' })
    expect(lines).to.have.length(2)
    expect(lines[0]).to.include('"alarm":"orders-due"').and.include('nexus fiat approve').and.include('"msg":"first"')
    expect(lines[1]).to.include('"remedy":"Start the pump."')
  })
})
