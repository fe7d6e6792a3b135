import type { Hex } from '@nexus/kit/canonical'
import { bad, type Finding, good, unknown, warning } from '@nexus/runtime/doctor/finding'
import { httpTransport } from '@nexus/runtime/http/transport'
import { systemClock } from '@nexus/runtime/service/clock'
import { checkLimits } from './check-siren.ts'
import { readWarning, type WarningConfig } from './config.ts'
import { checkSigners } from './gauges.ts'
import { readPeople } from './people.ts'

/** Another gateway's report about itself, or the reason why there is none. */
type StateOf = (url: string) => Promise<{ key: Hex } | string>

/** Looks for the usual mistakes in the settings of warnings. Nobody hears anything of it. */
export async function checkWarnings(
  files: readonly string[],
  stateOf: StateOf,
  signers?: Parameters<typeof checkSigners>[0],
  clock = systemClock,
): Promise<Finding[]> {
  const transport = httpTransport()
  const asker = { transport, ownKey: signers?.ownKey, now: Math.floor(clock.nowMs() / 1_000) }
  const checkFully = async (siren: WarningConfig['sirens'][number]) => {
    const reached = await checkSiren(siren, stateOf)
    if (reached.state !== 'good') return [reached]
    const limits = await checkLimits(asker, siren)
    return limits.some(({ state }) => state === 'good') ? limits : [reached, ...limits]
  }
  const found = await Promise.all(
    files.map(async file => {
      try {
        const config = readWarning(file)
        return [
          ...(signers ? checkSigners(signers, config) : []),
          ...checkPeople(config),
          ...(await checkTable(config, Math.floor(clock.nowMs() / 1_000))),
          ...(await Promise.all(config.sirens.map(checkFully))).flat(),
        ]
      } catch (error) {
        return [bad('warning', (error as Error).message, 'See docs/how-to/warnings.md.')]
      }
    }),
  )
  transport.close()
  return found.flat()
}

async function checkTable({ name, table }: WarningConfig, now: number): Promise<Finding[]> {
  if (!table) return []
  const { createTableWatch } = await import('./table.ts')
  const { problem } = await createTableWatch(table)(now)
  const remedy = 'Ask its publisher. If it is always so late, raise "staleDays".'
  return [
    problem ? bad('warning', `"${name}": ${problem}`, remedy) : good('warning', `the table of "${name}" is up to date`),
  ]
}

function checkPeople({ name, people: table }: WarningConfig): Finding[] {
  if (!table) return []
  const reachesNobody = (why: string) => bad('warning', `"${name}" reaches no phone`, `Look at ${table.file}: ${why}.`)
  try {
    const { people, problems, notes } = readPeople(table)
    if (people.length === 0) return [reachesNobody(problems.join('; ') || 'it has no rows')]
    const remarks = [...problems, ...notes].map(remark =>
      warning('warning', `"${name}": ${remark}`, `Look at ${table.file}.`),
    )
    return [good('warning', `"${name}" reaches ${people.length} phones`), ...remarks]
  } catch (error) {
    return [reachesNobody(error instanceof Error ? error.message : `${error}`)]
  }
}

async function checkSiren({ gateway, key, output }: WarningConfig['sirens'][number], stateOf: StateOf) {
  const state = await stateOf(gateway)
  if (typeof state === 'string') return unknown('siren', `${state}. Orders for "${output}" wait until it answers`)
  return state.key === key
    ? good('siren', `the gateway of "${output}" answers, with the key in the configuration`)
    : bad(
        'siren',
        `the gateway of "${output}" has the key ${state.key}`,
        'Find out which key is right, and correct it.',
      )
}
