/** The calendar of the chain and of all machines. */
import { copyFileSync, mkdirSync, renameSync, writeFileSync } from 'node:fs'
import type { Network } from '../more/support/installed-network.ts'

export const MINUTE_MS = 60_000
export const HOUR_MS = 60 * MINUTE_MS

export function openCalendar({ chain, file, env }: Network, firstDay: string) {
  const state: { offsetMs: number; wrong?: { service: string; byMs: number } | undefined } = {
    offsetMs: Date.parse(firstDay) - Date.now(),
  }
  for (const name of ['clock', 'usage']) mkdirSync(file(`machine/${name}`), { recursive: true })
  function save(): void {
    writeFileSync(file('machine/next.json'), JSON.stringify(state))
    renameSync(file('machine/next.json'), file('machine/clock/calendar.json'))
  }
  save()
  env['MACHINE_FOLDER'] = file('machine')
  copyFileSync(new URL('machine.mjs', import.meta.url), file('machine/machine.mjs'))
  env['NODE_OPTIONS'] = `--import=${file('machine/machine.mjs')}`

  const nowMs = () => Date.now() + state.offsetMs
  /** @param beforeBlock runs when the machines have the new time, and the chain has not */
  async function skipTo(ms: number, beforeBlock?: () => Promise<void>): Promise<void> {
    const chainMs = 1_000 * Number((await chain.client.getBlock()).timestamp)
    const targetMs = Math.max(ms, nowMs(), chainMs + 10_000)
    const moveChain = () => chain.moveTo(Math.floor(targetMs / 1_000))
    if (!beforeBlock) await moveChain()
    state.offsetMs = targetMs - Date.now()
    save()
    await beforeBlock?.().then(moveChain)
  }
  return {
    nowMs,
    today: () => new Date(nowMs()).toISOString().slice(0, 10),
    skipTo,
    skip: (ms: number, beforeBlock?: () => Promise<void>) => skipTo(nowMs() + ms, beforeBlock),
    moveTo: (day: string) => skipTo(Date.parse(day)),
    setWrongClock(wrong: typeof state.wrong): void {
      state.wrong = wrong
      save()
    },
  }
}
