import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { randomBeaconAbi } from '@nexus/chain/abi/RandomBeacon'
import { timedPanelsAbi } from '@nexus/chain/abi/TimedPanels'
import { deployModule } from '@nexus/deploy/deploy'
import { deployGrievances } from '@nexus/deploy/modules/grievance'
import { coreRailsModule } from '@nexus/deploy/modules/rails'
import { accounts } from '@nexus/practice/local/accounts'
import { runLayout } from '@nexus/practice/local/layout'
import { localRpc } from '@nexus/practice/local/rpc'
import { ASSET } from '@nexus/practice/local/suite'
import { buildModule } from '@nomicfoundation/ignition-core'
import { expect } from 'chai'
import { getAbiItem, toFunctionSelector } from 'viem'
import { quicknet, unpacked } from '../../../contracts/grievance/beacon.ts'
import { startLocalSuite } from '../../../support/deployed-chain.ts'

const timedGrievanceModule = buildModule('TimedGrievance', m => {
  const [asset, commons] = [m.getParameter<string>('asset'), m.getParameter<string>('commons')]
  const drand = ['genesisAt', 'periodSeconds', 'publicKey'].map(name => m.getParameter(name))
  const beacon = m.contract('RandomBeacon', drand)
  return { ...deployGrievances(m, { ...m.useModule(coreRailsModule), asset, commons, beacon }), beacon }
})

describe('grievances whose panels are drawn by time', () => {
  it('are deployed with the random numbers of drand’s quicknet, and only their rail draws', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-timed-'))
    const { chain, manifest } = await startLocalSuite({ layout: runLayout(folder), start: '2026-01-01T00:00:00Z' })
    try {
      const rpc = localRpc(chain.url)
      const { genesisAt, periodSeconds, publicKey, round, signature, randomness } = quicknet
      const at = await deployModule({
        module: timedGrievanceModule,
        parameters: {
          Nexus: { admin: accounts.deployer.address, challengeSeconds: 172_800 },
          TimedGrievance: {
            asset: manifest.assets[ASSET] ?? '',
            commons: manifest.commons ?? '',
            ...{ genesisAt, periodSeconds, publicKey: unpacked(publicKey) },
          },
        },
        rpcUrl: chain.url,
        accounts: [accounts.deployer.address],
        deploymentDir: path.join(folder, 'timed'),
      })
      const [panels, rail, beacon, access] = [
        ...['TimedGrievance#TimedPanels', 'TimedGrievance#GrievanceRail', 'TimedGrievance#RandomBeacon'],
        'Nexus#AccessManager',
      ].map(id => at[id] ?? expect.fail(`no ${id}`)) as [`0x${string}`, `0x${string}`, `0x${string}`, `0x${string}`]
      const draw = toFunctionSelector(getAbiItem({ abi: timedPanelsAbi, name: 'draw' }))
      const mayDraw = async (who: `0x${string}`) => {
        const args = [who, panels, draw] as const
        return rpc.client.readContract({ address: access, abi: accessManagerAbi, functionName: 'canCall', args })
      }
      expect(await mayDraw(rail)).to.deep.equal([true, 0])
      expect(await mayDraw(accounts.deployer.address)).to.deep.equal([false, 0])

      const onBeacon = { address: beacon, abi: randomBeaconAbi } as const
      await rpc.send(accounts.deployer, { ...onBeacon, functionName: 'publish', args: [round, signature] })
      const drawAt = BigInt(genesisAt + (round - 1) * periodSeconds)
      const drawn = { address: panels, abi: timedPanelsAbi, functionName: 'drawBlockAt', args: [drawAt] } as const
      expect(await rpc.client.readContract(drawn)).to.deep.equal([BigInt(round), randomness])
    } finally {
      await chain.stop()
      rmSync(folder, { recursive: true, force: true })
    }
  })
})
