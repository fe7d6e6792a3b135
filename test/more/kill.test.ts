import { globSync, mkdtempSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { runLayout } from '@nexus/practice/local/layout'
import { silentProgress } from '@nexus/practice/local/progress'
import type { Stack } from '@nexus/practice/local/stack'
import type { Supervised } from '@nexus/practice/local/supervisor'
import { runMainJob } from '@nexus/practice/local/up'
import { expect } from 'chai'
import { expectPaidOnce } from '../e2e/support/expected.ts'
import { createDisks } from '../support/power-cut/disk.ts'
import { seededRandom } from '../support/power-cut/random.ts'

const deep = process.env['NEXUS_DEEP'] === '1'

type Plan = (stack: Stack, step: number) => (Supervised | undefined)[]

/** Numbers in [0, 1) that a seed repeats (Marsaglia 2003, xorshift32). */
function chanceFrom(seed: number): () => number {
  let state = seed | 1
  return () => {
    state ^= state << 13
    state ^= state >>> 17
    state ^= state << 5
    return (state >>> 0) / 2 ** 32
  }
}

/** Who dies after the n-th step. Each plan makes the whole main job go through it. */
const inTurn: Plan = ({ chain, relayers, observatory, keeper }, step) => [
  [chain, relayers[step % relayers.length], observatory, keeper][step % 4],
]
const plans: Record<string, Plan> = {
  'chain, relayers, observatory and keeper in turn': inTurn,
  ...(deep
    ? {
        'chain, observatory, keeper and one relayer after another': (
          { chain, relayers, observatory, keeper },
          step,
        ) => [...[chain, relayers[step % relayers.length], observatory, keeper]],
        'every relayer': ({ relayers }) => [...relayers],
        everything: ({ chain, relayers, observatory, keeper }) => [chain, ...relayers, observatory, keeper],
      }
    : {}),
}

describe('kill -9 in the course of the main job', () => {
  let root: string
  beforeEach(() => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-kill-'))
  })
  afterEach(() => rmSync(root, { recursive: true, force: true }))

  for (const [victims, plan] of Object.entries(plans))
    it(`after every step, of ${victims}: nothing is lost, nothing is anchored or paid twice`, async () => {
      let step = 0
      let kills = 0
      const folder = path.join(root, 'run')
      const run = await runMainJob({
        folder,
        progress: silentProgress,
        async onStep(_, stack) {
          const dying = plan(stack, step++).filter(victim => victim?.pid !== undefined)
          kills += dying.length
          await Promise.all(dying.map(victim => victim?.kill9()))
        },
      })
      try {
        expect(kills).to.be.at.least(step - 1) // the observatory may be down already
        await expectPaidOnce(run, runLayout(folder))
      } finally {
        await run.stop()
      }
    })

  if (deep)
    it('after every third step, of all services by a power cut that loses what was not synced: nothing is lost, nothing is anchored or paid twice', async () => {
      const disks = createDisks()
      const disk = disks.create('services')
      const random = seededRandom(11)
      const folder = path.join(root, 'run')
      const before = { ...process.env }
      Object.assign(process.env, disk.env())
      let step = 0
      const run = await runMainJob({
        folder,
        progress: silentProgress,
        async onConfigured() {
          for (const name of ['operators', 'observatory', 'keeper']) {
            renameSync(path.join(folder, name), path.join(disk.folder, name))
            symlinkSync(path.join(disk.folder, name), path.join(folder, name))
          }
          disk.syncAll()
        },
        async onStep(_, { relayers, observatory, keeper }) {
          if (step++ % 3 !== 0) return
          const running = [...relayers, observatory, keeper].filter(one => one.pid !== undefined)
          await Promise.all(running.map(one => one.kill9({ stayDown: true })))
          // The demo's clock adds the rain from this process, whose syncs the disk does not see.
          const sources = globSync(`${disk.folder}/**/sources/*.csv`).map(file => [file, readFileSync(file)] as const)
          disk.cut(random)
          for (const [file, bytes] of sources) writeFileSync(file, bytes)
          disk.syncAll()
          await Promise.all(running.map(one => one.start()))
        },
      }).finally(() => {
        process.env = before
      })
      try {
        expect(step).to.be.greaterThan(20)
        await expectPaidOnce(run, runLayout(folder))
      } finally {
        await run.stop()
        disks.remove()
      }
    })

  const seeds = deep ? Array.from({ length: 3 }, () => Math.floor(Math.random() * 2 ** 31)) : []
  for (const seed of seeds)
    it(`of one at a time, at moments of chance (seed ${seed}): nothing is lost, nothing is anchored or paid twice`, async () => {
      const chance = chanceFrom(seed)
      const folder = path.join(root, 'run')
      let kills = 0
      let hasEnded = false
      let killer: NodeJS.Timeout | undefined
      const killLater = (stack: Stack) => {
        const { relayers, observatory, keeper } = stack
        const kill = async () => {
          const running = [...relayers, observatory, keeper].filter(one => one.pid !== undefined)
          const victim = running[Math.floor(chance() * running.length)]
          if (victim) kills++
          await victim?.kill9()
          // A fixed rate would kill faster than a slow machine restarts. Some kills still hit a service that starts.
          // A service that never comes back fails the run itself.
          if (chance() < 0.7) await victim?.ready().catch(() => undefined)
          if (!hasEnded) killLater(stack)
        }
        killer = setTimeout(kill, 200 + chance() * 4_000)
      }
      const run = await runMainJob({
        folder,
        progress: silentProgress,
        onStep: async (_, stack) => {
          if (!killer) killLater(stack)
        },
      }).finally(() => {
        hasEnded = true
        clearTimeout(killer)
      })
      try {
        expect(kills).to.be.greaterThan(5)
        await expectPaidOnce(run, runLayout(folder))
      } finally {
        await run.stop()
      }
    })
})
