import { inputError } from '@nexus/kit/errors'
import { FAULTS, type Fault } from '@nexus/practice/sandbox/station/site'
import { systemClock } from '@nexus/runtime/service/clock'
import { terminationSignal } from '@nexus/runtime/service/lifecycle'
import { addressOf } from '../shared/address.ts'
import { action } from '../shared/define.ts'
import { flag, type Input, jsonOption, optional, repeated, withDefault } from '../shared/fields.ts'
import { emit, rows } from '../shared/output.ts'

const names = Object.keys(FAULTS) as Fault[]

const simulateOptions = {
  mqtt: optional('url', 'Publish to this broker, as rain-gauge and river-gauge'),
  modbus: optional('host:port', 'Show the newest values in registers here', (text, name) => addressOf(name, text)),
  folder: optional('folder', 'Write the file of a logger here'),
  fault: repeated('name', 'Have this fault. Can be repeated', parseFault),
  days: withDefault(optional('n', 'How many days of the past to send', parseDays), '3'),
  once: flag('Stop after these days'),
  ...jsonOption,
}

export const simulate = action({
  description: `Play a site with a rain gauge and a river gauge, to try a gateway before the first visit. It sends the last days at once, and then a reading each ten minutes.\n\nFaults:\n${names.map(name => `  ${name.padEnd(12)} ${FAULTS[name]}`).join('\n')}`,
  example: '--mqtt mqtt://127.0.0.1:1883 --fault low-battery',
  options: simulateOptions,
  run,
})

function parseFault(text: string): Fault {
  const fault = names.find(name => name === text)
  if (fault) return fault
  throw inputError('usage', `unknown --fault "${text}": use one of ${names.join(', ')}`)
}

function parseDays(text: string): number {
  if (/^\d{1,3}$/.test(text)) return Number(text)
  throw inputError('usage', `invalid --days "${text}": expected 0 to 999`)
}

async function run({ days, mqtt, modbus, folder, fault, once, json }: Input<typeof simulateOptions>): Promise<void> {
  if (!mqtt && !modbus && !folder) throw inputError('usage', 'say where to send readings: --mqtt, --modbus or --folder')
  const { simulate: play } = await import('@nexus/practice/sandbox/station/simulate')
  const stopping = new AbortController()
  if (!once) terminationSignal().then(() => stopping.abort())
  const simulation = {
    faults: new Set(fault),
    days,
    ...(mqtt ? { mqtt } : {}),
    ...(modbus ? { modbus } : {}),
    ...(folder ? { folder } : {}),
  }
  await play(simulation, systemClock, stopping.signal, samples => {
    emit(json === true, { samples, faults: fault }, () =>
      rows(
        `Sent ${samples} samples`,
        fault.map(name => [name, FAULTS[name]] as const),
      ),
    )
    if (once) stopping.abort()
  })
}
