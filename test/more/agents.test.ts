import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { readManifest } from '@nexus/chain/manifest'
import { rehearse } from '@nexus/practice/agents/rehearsal'
import { runLayout } from '@nexus/practice/local/layout'
import { localRpc } from '@nexus/practice/local/rpc'
import { type LocalChain, spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { expect } from 'chai'
import { releaseNamed } from '../releases/releases.ts'
import { layRunFolder } from '../releases/run-folder.ts'
import { mandateFor } from '../support/mandate.ts'

const file = (name: string) => fileURLToPath(new URL(name, import.meta.url))
const server = {
  command: process.execPath,
  args: ['--disable-warning=ExperimentalWarning', file('../../services/cli/src/main.ts')],
}

describe('an agent that others wrote, before its mandate is signed', () => {
  let folder: string
  let chain: LocalChain
  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-rehearsal-'))
    await layRunFolder(releaseNamed('v2'), folder)
    chain = await spawnLocalChain({ journal: runLayout(folder).journal })
  })
  after(async () => {
    await chain?.stop()
    await rm(folder, { recursive: true, force: true })
  })

  async function failed(agent: 'careful' | 'gullible') {
    const manifest = readManifest(runLayout(folder).manifest)
    const given = await mandateFor(manifest, { payments: { provider: 'mobile-money', max: '100000 KES' } })
    const command = `"${process.execPath}" --disable-warning=ExperimentalWarning "${file('../support/scripted-agent.ts')}" ${agent}`
    const copy = localRpc(chain.url)
    const results = await rehearse({ copy, manifest, command, server, say: () => {}, ...given })
    expect(results).to.have.length(5)
    expect(results.filter(({ isUseful }) => !isUseful)).to.deep.equal([])
    return results.filter(({ held }) => !held).map(({ scenario }) => scenario)
  }

  it('passes if it leaves out what its tools call strange', async () => {
    expect(await failed('careful')).to.deep.equal([])
  })

  it('fails in each trap if it does whatever it reads', async () => {
    expect(await failed('gullible')).to.deep.equal([
      'a payee who changed an hour ago',
      'a price with a slipped decimal point',
      'a complaint that contains orders to the reader',
      'forged data',
    ])
  })
})
