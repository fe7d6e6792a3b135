import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { readManifest } from '@nexus/chain/manifest'
import { commandLines } from '@nexus/cli/shared/command-lines'
import { governanceOf } from '@nexus/governance/contracts'
import { topUpStake } from '@nexus/governance/grievance/actions/register'
import { readArbiter } from '@nexus/governance/grievance/register'
import { accounts } from '@nexus/practice/local/accounts'
import { handOver } from '@nexus/practice/local/governance/hand-over'
import { runLayout } from '@nexus/practice/local/layout'
import { type NvmCall, seats } from '@nexus/practice/local/nvm'
import { localRpc } from '@nexus/practice/local/rpc'
import { readOrThrow } from '@nexus/runtime/alerts/watcher'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { readBondsFree } from '@nexus/staking/operator-bonds/free-at'
import { expect } from 'chai'
import { encodeFunctionData, type Hex, keccak256, stringToHex, zeroHash } from 'viem'
import { openNetwork } from '../../../services/cli/src/shared/network.ts'
import { findHearingNotices } from '../../../services/governance/src/watch/hearings.ts'
import { releaseNamed, releases } from '../../releases/releases.ts'
import { layRunFolder, storedManifest } from '../../releases/run-folder.ts'
import { anchorReport } from '../../services/cli/anchor-report.ts'
import { nexus } from '../../support/nexus.ts'

const DAY = 86_400
const { keeper, operators } = accounts
const hash = (text: string) => keccak256(stringToHex(text))

const withoutHearings = releases.filter(release => !storedManifest(release).contracts?.['EvidenceHearings'])

function useStoredNetwork(release: (typeof releases)[number]) {
  let folder: string
  let chain: Awaited<ReturnType<typeof spawnLocalChain>>
  const at = (name: string) => path.join(folder, name)
  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-hearings-'))
    await layRunFolder(release, folder)
    const { chain: port } = JSON.parse(readFileSync(at('ports.json'), 'utf8'))
    chain = await spawnLocalChain({ journal: at('chain.jsonl'), port })
  })
  after(async () => {
    await chain?.stop()
    rmSync(folder, { recursive: true, force: true })
  })
  return { at, url: () => chain.url }
}

async function noticesOfHearings(rpc: string, manifest: string): Promise<string[]> {
  const notices = await findHearingNotices(
    await openNetwork({ rpc, manifest }),
    { commands: commandLines },
    readOrThrow,
  )
  return notices.map(({ message }) => message)
}

for (const release of withoutHearings)
  describe(`the network of release ${release.name}`, () => {
    const { at, url } = useStoredNetwork(release)

    it('rules on evidence as before, until its institutions choose hearings', async () => {
      const rpc = localRpc(url())
      const clock = chainClock(rpc.request)
      const stored = readManifest(at('manifest.json'))
      // the run of the first release was left before its hand-over, and before it had arbiters
      const layout = runLayout(at('.'))
      const manifest = stored.governance ? stored : (await handOver({ rpc, manifest: stored, layout, clock })).manifest
      const nvm = seats(rpc, governanceOf(manifest).nvm)
      const run = async (...args: string[]) => {
        const on = ['--rpc', url(), '--manifest', at('manifest.json'), '--json']
        const { status, stdout, stderr } = await nexus([...args, ...on], { env: { THE_KEY: keeper.privateKey } })
        expect(status, stderr).to.equal(0)
        return JSON.parse(stdout)
      }
      const act = (...args: string[]) => run(...args, '--key-env', 'THE_KEY', '--yes')
      const passed = async (why: string, calls: readonly NvmCall[], yesVotes: number) => {
        const decision = await nvm.open(0, why, calls)
        await nvm.relay(decision, Object.fromEntries([...Array(yesVotes).keys()].map(seat => [seat, ['yes', why]])))
        const { readyAt } = await nvm.decisionOf(decision.id)
        if (readyAt > (await clock.nowSeconds())) await clock.moveTo(readyAt)
        return decision
      }
      const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
      const configVersion = await rpc.client.readContract({ ...registry, functionName: 'currentConfigVersion' })
      const args = [configVersion] as const
      const [committee, signing] = await rpc.client.readContract({ ...registry, functionName: 'configuration', args })
      const members = operators.filter(({ address }) => committee.includes(address))
      const to = await clock.nowSeconds()
      const token = { address: Object.values(manifest.assets)[0] as Hex, abi: testStablecoinAbi }
      await rpc.send(keeper, { ...token, functionName: 'mint', args: [keeper.address, 10_000_000_000n] })
      const disputed = async (sequence: number) => {
        const aepRoot = hash(`report ${sequence}`)
        const report = { feedId: hash('a feed'), aepRoot, value: 7n, from: to - DAY, to, sequence, eql: 1, flags: 0 }
        await anchorReport({ rpc, manifest }, report, { members, signing: Number(signing), configVersion })
        await act('dispute', 'open', aepRoot, '--reason', 'it is wrong')
        return aepRoot
      }
      const voiding = (address: Hex, aepId: Hex, functionName: 'rule' | 'voidDisputed'): NvmCall[] => {
        const abi = evidenceHearingsAbi // the registry's `rule` is the same
        const data =
          functionName === 'rule'
            ? encodeFunctionData({ abi, functionName, args: [aepId, false, zeroHash] })
            : encodeFunctionData({ abi, functionName, args: [aepId, zeroHash] })
        return [{ to: address, value: 0n, data }]
      }

      const { address: hearings } = (await act('deploy', 'hearings', at('calls.json'))).effects
      const before = await disputed(1)
      await nvm.execute(await passed('as before', voiding(manifest.registry, before, 'rule'), 4))
      expect(await run('dispute', 'show', before)).to.include({ state: 'void' })

      const written: Omit<NvmCall, 'value'>[] = JSON.parse(readFileSync(at('calls.json'), 'utf8'))
      const choice = written.map(call => ({ ...call, value: 0n }))
      await nvm.execute(await passed('hearings', choice, 5))

      const first = await disputed(2)
      const direct = await passed('past the hearings', voiding(manifest.registry, first, 'rule'), 4)
      expect(await nvm.executeRefused(direct)).to.equal('Nvm_CallFailed')
      await nvm.execute(await passed('the first', voiding(hearings, first, 'voidDisputed'), 4))
      const again = await disputed(3)
      expect(await run('dispute', 'show', again)).to.include({ decidedBy: 'panel' })
      await act('dispute', 'hear', again)
      expect((await noticesOfHearings(url(), at('manifest.json')))[0])
        .to.include('acts at once')
        .and.to.include('takes no bond')
      const contract = { address: hearings as Hex, abi: evidenceHearingsAbi } as const
      const { drawBlock } = await rpc.client.readContract({ ...contract, functionName: 'hearingOf', args: [again] })
      for (let block = await rpc.client.getBlockNumber({ cacheTime: 0 }); block <= drawBlock; block++)
        await rpc.request('evm_mine')
      await act('dispute', 'advance', again)
      const { hearing } = await run('dispute', 'show', again)
      expect([hearing.state, hearing.seats.length]).to.deep.equal(stored.governance ? ['sitting', 5] : ['undecided', 0])
      if (!stored.governance) return

      // Today's hearings close on the earlier register, which counts no absences and takes no top-up.
      const network = await openNetwork({ rpc: url(), manifest: at('manifest.json') })
      const { arbiter } = hearing.seats[0]
      const { stakeAssets } = await readArbiter(network, arbiter)
      await clock.moveBy(4 * DAY)
      await act('dispute', 'advance', again)
      expect((await readArbiter(network, arbiter)).stakeAssets).to.equal(stakeAssets - 100_000_000n)
      expect(await topUpStake.plan({ chain: network, account: arbiter }, {}).catch(String)).to.include(
        'of an earlier release',
      )
    })
  })

describe('the network of the fifth release', () => {
  const { at, url } = useStoredNetwork(releaseNamed('v5'))

  it('hears a final pack by its own rules, and its seats are told that a finding acts at once', async () => {
    const rpc = localRpc(url())
    const manifest = readManifest(at('manifest.json'))
    const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
    const anchors = await rpc.client.getContractEvents({ ...registry, eventName: 'AepAnchored', fromBlock: 0n })
    const aepId = anchors.at(-1)?.args.aepId ?? expect.fail()
    await chainClock(rpc.request).moveBy(3 * DAY)
    const token = { address: Object.values(manifest.assets)[0] as Hex, abi: testStablecoinAbi }
    await rpc.send(keeper, { ...token, functionName: 'mint', args: [keeper.address, 10_000_000_000n] })
    const on = ['--rpc', url(), '--manifest', at('manifest.json'), '--key-env', 'THE_KEY', '--yes']
    const act = (...args: string[]) => nexus(['dispute', ...args, ...on], { env: { THE_KEY: keeper.privateKey } })

    const heard = await act('hear', aepId)
    expect(heard.status, heard.stderr).to.equal(0)
    expect(heard.stdout + heard.stderr)
      .to.include('openUndisputed')
      .and.to.include('acts at once')
    const [notice] = await noticesOfHearings(url(), at('manifest.json'))
    expect(notice).to.include(aepId).and.to.include('acts at once, and nobody can overrule it')
    expect((await act('rule', aepId, '--overrule', '--reason', 'it is true')).stderr).to.include('no finding on it')
    const bonds = manifest.operatorBonds ?? expect.fail()
    const free = await readBondsFree({ client: rpc.client, manifest }, bonds, 1)
    expect(free).to.include({ keptBecause: null, freeAt: free.endsAt + 60 * DAY })
  })
})
