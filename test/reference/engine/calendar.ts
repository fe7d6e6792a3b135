/** The calendar of the chain and of all machines. A service's sleep ends only when the calendar is written. */
import { copyFileSync, mkdirSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Network } from '../../more/support/installed-network.ts'
import type { Chain } from './chain.ts'

export const MINUTE_MS = 60_000
export const HOUR_MS = 60 * MINUTE_MS
export const DAY_MS = 24 * HOUR_MS

export function openCalendar({ file, env }: Network, chain: Chain, firstDay: string) {
  const state: { offsetMs: number; wrong?: { service: string; byMs: number } | undefined } = {
    offsetMs: Date.parse(firstDay) - Date.now(),
  }
  for (const name of ['clock', 'keys', 'usage']) mkdirSync(file(`machine/${name}`), { recursive: true })
  function wake(isFirstLook = false): void {
    writeFileSync(file('machine/next.json'), JSON.stringify({ ...state, isFirstLook }))
    renameSync(file('machine/next.json'), file('machine/clock/calendar.json'))
  }
  wake()
  env['MACHINE_FOLDER'] = file('machine')
  copyFileSync(new URL('machine.mjs', import.meta.url), file('machine/machine.mjs'))
  env['NODE_OPTIONS'] =
    `--import=${file('machine/machine.mjs')} --import=${import.meta.resolve('../../support/derived-keys.mjs')}`
  env['TEST_DERIVED_KEYS'] = file('machine/keys')
  // Code that was compiled with other flags of V8 would be replaced at each start.
  env['NODE_COMPILE_CACHE'] = path.resolve('.nexus/compile-cache/simulation')

  const nowMs = () => Date.now() + state.offsetMs
  return {
    nowMs,
    today: () => new Date(nowMs()).toISOString().slice(0, 10),
    wake,
    /** Nobody acts in between. Programmes use `passTime`. */
    async skipTo(ms: number): Promise<void> {
      const isLong = ms - nowMs() > HOUR_MS
      state.offsetMs = (await chain.mineAt(Math.max(ms, nowMs()))) - Date.now()
      wake(isLong)
    },
    setWrongClock(wrong: typeof state.wrong): void {
      state.wrong = wrong
      wake()
    },
  }
}
