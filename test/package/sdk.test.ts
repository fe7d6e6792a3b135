import { execFileSync } from 'node:child_process'
import { existsSync, globSync, readFileSync } from 'node:fs'
import path from 'node:path'
import * as sdk from '@nexus/lib/index'
import * as testing from '@nexus/lib/testing'
import { expect } from 'chai'
import { fixture } from '../releases/run-folder.ts'
import { document } from '../services/cover/terms/fixture.ts'
import { createOutsideProject, type OutsideProject } from '../support/outside-project.ts'
import { readExamples } from '../support/sdk-exports.ts'

const RELEASED = `
import { checkPack, checkPayout, type PackCheck, type Payout, type PayoutCheck, payoutAt } from 'nexus'
const payout: PayoutCheck = await checkPayout('0x', { rpc: '', packs: 'packs', books: ['0x'], fromBlock: 1 })
const pack: PackCheck = await checkPack('pack.zip')
const { paid }: Payout = payoutAt({}, '6.4')
export const results: [string | undefined, string | null, bigint] = [payout.steps[0]?.note, pack.aepId, paid]
// @ts-expect-error: the endpoint is missing
await checkPayout('0x', {})
// @ts-expect-error: the result has its type
export const ok: string = (await checkPayout('0x', { rpc: '' })).ok
`

const TYPED = `
import { checkPayout, type CheckPayoutErrorCode, isNexusError, isRevert, type Manifest, nexusActions, simulateDecision } from 'nexus'
import { coverPoolsAbi } from 'nexus/abis'
import { AttestationGate__factory, type CoverPools, CoverPools__factory } from 'nexus/typechain'
import { createPublicClient, http } from 'viem'
import { optimism } from 'viem/chains'
declare const manifest: Manifest
const client = createPublicClient({ chain: optimism, transport: http() })
export const paid: bigint | null | undefined = (await checkPayout(client, { manifest, hash: '0x' })).covers[0]?.paidAssets
// @ts-expect-error: viem's types are there, so this is no client
await checkPayout({}, { manifest, hash: '0x' })
// @ts-expect-error: zod's types are there
export const chainId: string = manifest.chainId
// @ts-expect-error: no such code
export const isOther = (error: unknown) => isNexusError<CheckPayoutErrorCode>(error) && error.code === 'other'
declare const error: unknown, anyText: string
// @ts-expect-error: a misspelt code
isNexusError(error, 'no-ether', 'not-mesured')
// @ts-expect-error: a misspelt code
export const isMisspelt = isNexusError(error) && error.code === 'rejectd'
// @ts-expect-error: a misspelt error of a contract
isRevert(error, 'Pools_SoldOutt')
export const codes = [isNexusError(error, 'not-measured', 'bad-date'), isNexusError(error, anyText, 'usage'), isNexusError<'mine'>(error, 'mine')]
export const isRejected = isNexusError(error) && error.code === 'rejected'
export const reverts = [isRevert(error), isRevert(error, 'Pools_SoldOut'), isRevert(error, anyText), isRevert(error, 'ERC20InsufficientBalance')]
const call = { address: '0x', abi: coverPoolsAbi, functionName: 'collectable', args: [1n, '0x'] } as const
export const byViem: bigint = await client.readContract(call)
const pools: CoverPools = CoverPools__factory.connect('0x')
export const byEthers: bigint = await pools.collectable(1n, '0x')
// @ts-expect-error: no such function
pools.other()
const gate = await new AttestationGate__factory().deploy('0x', '0x', '0x', 1n, '0x', '0x', 0)
export const threshold: bigint = await gate.threshold()
// @ts-expect-error: the constructor has arguments
await new AttestationGate__factory().deploy()
// @ts-expect-error: a misspelt function
await simulateDecision(client, { manifest, calls: [{ contract: 'EvidenceRegistry', function: 'pawse' }] })
// @ts-expect-error: a number is no amount
await client.extend(nexusActions({ manifest })).round.fund({ round: '0x', amount: 5 })
`

/** The values that examples take as given. Other free names are allowed, and have no type. */
const GIVEN = `
import { readFileSync } from 'node:fs'
import { ${Object.keys(sdk)}, type Manifest } from 'nexus'
import { ${Object.keys(testing)} } from 'nexus/testing'
import { type Account, type Address, formatUnits, type Hex, parseUnits, type WalletClient } from 'viem'
declare const client: WalletClient, manifest: Manifest, account: Account, holder: Address, poolId: Hex, coverId: Hex, hash: Hex
`
const FREE_NAME = /error TS(2304|2552|18004):/

describe('the SDK of the installed package', () => {
  let project: OutsideProject
  before(() => {
    project = createOutsideProject()
  })
  after(() => project?.remove())

  function run(program: string): unknown {
    project.write('run.js', program)
    return JSON.parse(
      execFileSync(process.execPath, ['--no-warnings', 'run.js'], { cwd: project.folder, encoding: 'utf8' }),
    )
  }

  describe('in a project without other packages', () => {
    it('has installed none', () => {
      expect(globSync('*', { cwd: project.file('node_modules') })).to.deep.equal(['nexus'])
    })

    it('has the types of the first three functions', () => {
      project.write('released.ts', RELEASED)
      expect(project.typeCheck(['released.ts'])).to.deep.equal([])
    })

    it('runs them, and has the exports of a checkout', () => {
      const found = run(`
        import * as sdk from 'nexus'
        import about from 'nexus/package.json' with { type: 'json' }
        const { ok } = await sdk.checkPack(${JSON.stringify(fixture('rain.zip'))})
        const { paid } = sdk.payoutAt(${JSON.stringify(document())}, '6.4')
        console.log(JSON.stringify([ok, String(paid), Object.keys(sdk), about.name]))`)
      expect(found).to.deep.equal([true, '50000000000', Object.keys(sdk), 'nexus'])
    })

    it('installs no hook, listener or global, and starts nothing, when it is imported', () => {
      const [before, after] = run(`
        import module from 'node:module'
        let hooks = 0
        module.registerHooks = module.register = () => hooks++
        module.syncBuiltinESMExports()
        const state = async () => {
          await new Promise(resolve => setImmediate(resolve))
          return [hooks, process.eventNames().map(String), process.getActiveResourcesInfo(), Object.keys(globalThis).filter(name => !name.startsWith('__zod'))]
        }
        void [process.stdout, process.stderr] // each opens at its first use
        const before = await state()
        await import('nexus')
        console.log(JSON.stringify([before, await state()]))`) as unknown[]
      expect(after).to.deep.equal(before)
    })

    it('has the Solidity interfaces, with the files that they import', () => {
      const inside = (file: string) => project.file(path.join('node_modules/nexus', file))
      const files = new Set(globSync('contracts/**/I[A-Z]*.sol'))
      expect(files).to.include('contracts/cover/ICoverPools.sol')
      for (const file of files)
        for (const [, target = ''] of readFileSync(inside(file), 'utf8').matchAll(/^import [^;]*"(\.[^"]+)";/gm))
          files.add(path.join(path.dirname(file), target))
      expect(
        run(`console.log(JSON.stringify(import.meta.resolve('nexus/contracts/cover/ICoverPools.sol')))`),
      ).to.satisfy((url: string) => existsSync(new URL(url)))
    })
  })

  describe('in a project with viem and ethers', () => {
    before(() => project.install('viem', 'ethers', '@types/node'))

    it("has types that fit the user's viem, also by the browser condition", () => {
      project.write('typed.ts', TYPED)
      expect(project.typeCheck(['typed.ts'])).to.deep.equal([])
      const bundler = { module: 'preserve', moduleResolution: 'bundler', customConditions: ['browser'] }
      expect(project.typeCheck(['typed.ts'], bundler)).to.deep.equal([])
    })

    it('has examples that type-check', () => {
      const files = [...readExamples()].flatMap(([name, examples]) =>
        examples.map((code, n) => {
          project.write(`${name}-${n}.ts`, `${GIVEN}{${code}}\n`)
          return `${name}-${n}.ts`
        }),
      )
      expect(files).to.include('checkPayout-0.ts')
      const errors = project.typeCheck(files, { types: ['node'], skipLibCheck: true })
      expect(errors.filter(error => !FREE_NAME.test(error))).to.deep.equal([])
    })

    it("has the ABIs and artifacts of today's contracts, and factories for ethers", () => {
      const found = run(`
        import * as abis from 'nexus/abis'
        import { CoverPools__factory } from 'nexus/typechain'
        import artifact from 'nexus/artifacts/CoverPools.json' with { type: 'json' }
        const { selector } = CoverPools__factory.connect('0x${'11'.repeat(20)}').interface.getFunction('balanceOf')
        console.log(JSON.stringify([abis.coverPoolsAbi, 'policyBookAbi' in abis, selector, artifact.bytecode, CoverPools__factory.bytecode]))`)
      const { abi, bytecode } = JSON.parse(readFileSync('services/chain/generated/artifacts/CoverPools.json', 'utf8'))
      // ERC-1155 gives this selector to balanceOf(address,uint256).
      expect(found).to.deep.equal([abi, false, '0x00fdd58e', bytecode, bytecode])
    })
  })
})
