import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import type { Manifest } from '@nexus/chain/manifest'
import { type Terms, termsHash, termsStruct } from '@nexus/cover/terms/terms'
import { WAD } from '@nexus/kit/bigint'
import { type Hex, sha256Hex, toHex } from '@nexus/kit/canonical'
import { encodeFormula, formula, formulaId } from '@nexus/kit/formula'
import { packHeader } from '@nexus/kit/report'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { type Abi, hexToBigInt, keccak256 } from 'viem'
import { sign } from 'viem/accounts'
import { operatorBonds, type Report } from './operator-bonds.ts'

const DAY = 86_400
const bytes = (text: string) => toHex(new TextEncoder().encode(text))
const named = (text: string) => sha256Hex(new TextEncoder().encode(text))

const SPECIFICATION = bytes('{"datasetVersion":"2011","decimals":1,"model":"dry-spell","modelVersion":"1.0.0"}')
/** Not UTF-8 and no JSON: anyone may publish it. */
const NOISE: Hex = '0xff00fe7b'
export const FEED = keccak256(SPECIFICATION)
/** Terms name it, and nobody can read its specification. */
export const SILENT_FEED = keccak256(NOISE)

/** Pays all below −5, nothing above 20, and rounds up. */
export const RAMP = formula('up', 1, [
  { x: -5n, below: WAD, at: WAD, above: WAD },
  { x: 20n, below: 1n, at: 0n, above: 0n },
])
const STEP = formula('down', 1, [{ x: 7n, below: 0n, at: WAD / 2n, above: WAD }])

/**
 * Something of every kind that can happen to the suite, done by plain transactions. What it should look like in the subgraph
 * is not said here: the test reads that from the contracts.
 */
export async function story(rpc: LocalRpc, manifest: Manifest, secondAsset: { abi: Abi; bytecode: Hex }) {
  const { client, send } = rpc
  const { governor, deployer, underwriter, sponsor } = accounts
  const leaver = accounts.operators[2] as Account
  const clock = chainClock(rpc.request)
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi }
  const store = { address: manifest.termsStore, abi: termsStoreAbi }
  const token = { address: Object.values(manifest.assets)[0] as Hex, abi: testStablecoinAbi }
  const start = await clock.nowSeconds()
  const window: [number, number] = [start + DAY, start + 2 * DAY]

  /** A report as its signers sign it. */
  async function attest({ feedId, aep, root, value, window, sequence, flags, configVersion, signers }: Report) {
    const aepId = root ?? named(aep)
    const [from, to] = window
    const bits = signers.reduce((all, index) => all | (1 << index), 0)
    const header = packHeader({ value, from, to, sequence, eql: 3, flags, configVersion }, bits)
    const receiptsRoot = named(`receipts of ${aep}`)
    const digest = await client.readContract({
      ...registry,
      functionName: 'reportDigest',
      args: [feedId, aepId, receiptsRoot, header],
    })
    let signatures: Hex = '0x'
    for (const index of signers) {
      const { privateKey } = accounts.operators[index] as Account
      const { r, s, yParity } = await sign({ hash: digest, privateKey })
      const vs = hexToBigInt(s) | (BigInt(yParity ?? 0) << 255n)
      signatures = `${signatures}${r.slice(2).padStart(64, '0')}${vs.toString(16).padStart(64, '0')}`
    }
    return { feedId, aepId, receiptsRoot, header, signatures }
  }
  async function anchor(report: Report): Promise<Hex> {
    const { feedId, aepId, receiptsRoot, header, signatures } = await attest(report)
    const committee = report.configVersion === 1 ? accounts.operators : accounts.operators.slice(0, 4)
    const others = committee.filter((_, index) => !report.signers.includes(index))
    const attestation = [signatures, ...others.map(({ address }) => address.slice(2))].join('')
    await send(sponsor, {
      ...registry,
      functionName: 'anchor',
      args: [feedId, aepId, receiptsRoot, header, attestation],
    })
    return aepId
  }
  async function publishTerms(terms: Partial<Terms>): Promise<Hex> {
    const full: Terms = {
      version: 1,
      feedId: FEED,
      formulaId: formulaId(RAMP),
      asset: token.address,
      coverAssets: 1_000_000_001n,
      from: window[0],
      to: window[1],
      minEql: 3,
      evidence: 'final',
      readings: 'whole',
      waitingSeconds: 3600,
      reportingDeadline: window[1] + 200 * DAY,
      ...terms,
    }
    await send(underwriter, { ...store, functionName: 'publishTerms', args: [termsStruct(full)] })
    return termsHash(full)
  }
  async function fund(account: Account, spender: Hex, assets: bigint, of: Hex = token.address): Promise<void> {
    await send(account, { ...token, address: of, functionName: 'mint', args: [account.address, assets] })
    await send(account, { ...token, address: of, functionName: 'approve', args: [spender, assets] })
  }
  async function deployContract(abi: Abi, bytecode: Hex, args: unknown[]): Promise<Hex> {
    const hash = await rpc.walletOf(deployer).deployContract({ abi, bytecode, args })
    const { contractAddress } = await client.waitForTransactionReceipt({ hash })
    if (!contractAddress) throw new Error('nothing was deployed')
    return contractAddress
  }
  const bonds = operatorBonds({ rpc, manifest, fund, attest, anchor })
  const secondToken = await deployContract(secondAsset.abi, secondAsset.bytecode, [])

  let sequence = 100
  return {
    clock,
    fund,
    publishTerms,
    deployContract,
    /** A reading by the operators who are last in force, of the first window unless told otherwise. */
    anchorAgain: (aep: string, reading: { value?: bigint; window?: [number, number] } = {}) =>
      anchor({
        ...{ feedId: FEED, aep, value: 1n, window, sequence: sequence++, flags: 0, configVersion: 3 },
        ...reading,
        signers: [0, 1, 3],
      }),
    /** Publishes and attests, up to evidence that is still open. */
    async first() {
      const committee = await bonds.announce(accounts.operators, 5, 0)
      await bonds.announce(accounts.operators.slice(1), 5, start + 5 * DAY)
      const nextCommittee = await bonds.announce(accounts.operators.slice(0, 4), 3, start + 6 * DAY) // replaces the one before it began

      for (const specification of [SPECIFICATION, NOISE])
        await send(underwriter, { ...store, functionName: 'publishFeed', args: [specification] })
      for (const { header, words } of [RAMP, STEP].map(encodeFormula))
        await send(underwriter, { ...store, functionName: 'publishFormula', args: [header, words] })
      const whole = await publishTerms({})
      await publishTerms({ readings: 'any', evidence: 'provisional', from: window[0] - 7200 })
      await publishTerms({ feedId: SILENT_FEED, formulaId: formulaId(STEP), coverAssets: 77n })
      await publishTerms({ asset: secondToken, coverAssets: 5_000n })

      await clock.moveTo(window[1] + 10)
      const wrongReport: Report = {
        ...{ feedId: FEED, aep: 'a wrong reading', value: -40n, window, sequence: 1, flags: 1 },
        ...{ configVersion: 1, signers: [0, 1, 2, 3, 4] },
      }
      const wrong = await anchor(wrongReport)
      const right = await anchor({
        ...{ feedId: FEED, aep: 'the right reading', value: -5n, window, sequence: 9, flags: 2 },
        ...{ configVersion: 1, signers: [0, 2, 4, 5, 6] },
      })
      await anchor({
        ...{
          feedId: FEED,
          aep: 'an hour of it',
          value: 10n,
          window: [window[0], window[0] + 3600],
          sequence: 10,
          flags: 1,
        },
        ...{ configVersion: 1, signers: [1, 2, 3, 5, 6] },
      })
      const upheld = await anchor({
        ...{
          feedId: FEED,
          aep: 'a reading that holds',
          value: 3n,
          window: [window[0], window[0] + 7200],
          sequence: 11,
          flags: 0,
        },
        ...{ configVersion: 1, signers: [2, 3, 4, 5, 6] },
      })
      await anchor({
        ...{ feedId: SILENT_FEED, aep: 'nothing to pay', value: 6n, window, sequence: 1, flags: 0 },
        ...{ configVersion: 1, signers: [0, 1, 2, 3, 6] },
      })
      for (const aepId of [wrong, upheld])
        await send(governor, { ...registry, functionName: 'dispute', args: [aepId, named('a reason')] })
      await send(governor, { ...registry, functionName: 'rule', args: [wrong, false, named('it is wrong')] })
      await send(governor, { ...registry, functionName: 'rule', args: [upheld, true, named('it holds')] })
      await bonds.lie(committee, window, wrongReport)
      await bonds.leave(nextCommittee, leaver)
      return { right, whole, nextCommittee }
    },
    /** Changes the committee, frees a bond, pauses: what a running index follows. */
    async second({ nextCommittee }: Awaited<ReturnType<typeof this.first>>) {
      await clock.moveTo(start + 6 * DAY + 10)
      await anchor({
        ...{
          feedId: FEED,
          aep: 'under the next operators',
          value: 2n ** 62n,
          window: [window[0], window[1] + DAY],
          sequence: 12,
          flags: 0,
        },
        ...{ configVersion: 3, signers: [0, 1, 3] },
      })
      await clock.moveTo(window[1] + 201 * DAY)
      await bonds.payOut(nextCommittee, leaver)
      await send(governor, { ...registry, functionName: 'pause', args: [3600] })
    },
  }
}

export type Story = Awaited<ReturnType<typeof story>>
