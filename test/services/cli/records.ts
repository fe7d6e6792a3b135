import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { writeManifest } from '@nexus/chain/manifest'
import type { DeploymentParameters } from '@nexus/deploy/deploy'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { runLayout } from '@nexus/practice/local/layout'
import { localRpc } from '@nexus/practice/local/rpc'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { expect } from 'chai'
import { startLocalSuite } from '../../support/deployed-chain.ts'
import { withFirstBonds } from '../../support/first-bonds.ts'
import { startFrozenSuite } from '../../support/frozen/chain.ts'
import { type Ran, nexus as runNexus } from '../../support/nexus.ts'

export interface Run extends Ran {
  // what a command prints is looked at field by field in the tests
  // biome-ignore lint/suspicious/noExplicitAny: see above
  json: () => any
  // biome-ignore lint/suspicious/noExplicitAny: see above
  error: () => any
}

/** The whole suite on a chain process of its own, every role of it with the governor, and the command beside it. */
export async function startRecords({
  start,
  parameters,
  hasFirstBonds = false,
  frozen = hasFirstBonds,
  isDurable = false,
}: {
  start?: string
  parameters?: DeploymentParameters
  /** With the contract for operators' bonds that older chains have. */
  hasFirstBonds?: boolean
  /** With the frozen contracts and their three pools. */
  frozen?: boolean
  /** The folder keeps the chain's journal. */
  isDurable?: boolean
} = {}) {
  const folder = await mkdtemp(path.join(tmpdir(), 'nexus-records-'))
  const layout = runLayout(folder)
  const startChain = frozen ? startFrozenSuite : startLocalSuite
  const { chain, manifest: deployed } = await startChain({ layout, start, parameters, isDurable })
  const stop = async () => {
    await chain.stop()
    await rm(folder, { recursive: true, force: true })
  }
  try {
    const rpc = localRpc(chain.url)
    const { governor } = accounts
    const manifest = hasFirstBonds ? await withFirstBonds(rpc, deployed) : deployed
    if (hasFirstBonds) writeManifest(layout.manifest, manifest)

    /** Runs as `who`, whose key is in the environment; nothing it prints may show it. */
    async function nexus(who: Account, ...args: string[]): Promise<Run> {
      const env = { PATH: process.env['PATH'] ?? '', THE_KEY: who.privateKey }
      const { status, stdout, stderr } = await runNexus(args, { env })
      expect(`${stdout}${stderr}`.toLowerCase()).not.to.include(who.privateKey.slice(2).toLowerCase())
      return { status, stdout, stderr, json: () => JSON.parse(stdout), error: () => JSON.parse(stderr) }
    }
    const on = ['--rpc', chain.url, '--manifest', layout.manifest]
    /** Runs in a folder, whose names count. */
    const typeIn = (cwd: string, who: Account, line: string): Promise<Ran> =>
      runNexus(line.split(' '), {
        cwd,
        env: { NEXUS_RPC: chain.url, NEXUS_MANIFEST: layout.manifest, NEXUS_KEY_ENV: 'KEY', KEY: who.privateKey },
      })
    /** Sends, and expects that it was sent. */
    const act = async (who: Account, ...args: string[]): Promise<Run> => {
      const run = await nexus(who, ...args, ...on, '--key-env', 'THE_KEY', '--yes', '--json')
      expect(run.status, `${args.join(' ')}: ${run.stderr}`).to.equal(0)
      expect(run.json().sent).to.equal(true)
      return run
    }
    /** Tries to send, and expects the contract's refusal. @returns the name of its error */
    const refused = async (who: Account, ...args: string[]): Promise<string> => {
      const run = await nexus(who, ...args, ...on, '--key-env', 'THE_KEY', '--yes', '--json')
      expect([run.status, run.error().code], `${args.join(' ')}: ${run.stdout}${run.stderr}`).to.deep.equal([
        3,
        'refused',
      ])
      return run.error().details.reason
    }
    const look = async (...args: string[]): Promise<Run> => {
      const run = await nexus(governor, ...args, ...on, '--json')
      expect(run.status, `${args.join(' ')}: ${run.stderr}`).to.equal(0)
      return run
    }
    /** The text that a person reads. */
    const read = async (...args: string[]): Promise<string> => (await nexus(governor, ...args, ...on)).stdout
    const clock = chainClock(rpc.request)
    const file = (name: string) => path.join(folder, name)
    return {
      chain,
      rpc,
      manifest,
      manifestFile: layout.manifest,
      clock,
      file,
      on,
      nexus,
      typeIn,
      act,
      refused,
      look,
      read,
      stop,
    }
  } catch (error) {
    await stop()
    throw error
  }
}
export type RecordsWorld = Awaited<ReturnType<typeof startRecords>>
