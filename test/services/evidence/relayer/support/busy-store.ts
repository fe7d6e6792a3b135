/** Holds a relayer's database as a running relayer does, and writes two numbers that are always the same: `node busy-store.ts FILE`. */
import { setTimeout as sleep } from 'node:timers/promises'
import { migrations, openState } from '@nexus/evidence/relayer/state'
import { openStore } from '@nexus/runtime/database/sqlite'

const store = openStore(process.argv[2] ?? '', migrations)
const state = openState(store)
for (let n = 1; ; n++) {
  store.atomically(() => {
    state.setCursor('left', n)
    for (let pad = 0; pad < 50; pad++) state.setCursor(`pad ${pad} ${'x'.repeat(500)}`, n)
    state.setCursor('right', n)
  })
  if (n === 1) process.stdout.write('ready\n')
  await sleep(10)
}
