import { attestationGateAbi } from '@nexus/chain/abi/AttestationGate'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { easAbi } from '@nexus/chain/eas'
import { residentSchemaId } from '@nexus/funding/chain/eas'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { localRpc } from '@nexus/practice/local/rpc'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { chainClock } from '@nexus/runtime/localchain/clock'
import {
  encodeAbiParameters,
  type Hex,
  keccak256,
  parseEther,
  parseEventLogs,
  stringToHex,
  zeroAddress,
  zeroHash,
} from 'viem'
import type { RecordedRun } from './recorded-run.ts'

export const USD = 10n ** 6n
const SCHEMA = residentSchemaId
const THRESHOLD = 20_000n
const HOUR = 3_600
/** As in `MatchVariant`. */
const PAIRWISE = 4

/** A city that runs rounds on the chain of the tests. Hours pass, not weeks, so that other tests keep their season. */
export function city({ rpcUrl, manifest }: RecordedRun) {
  const rpc = localRpc(rpcUrl)
  const clock = chainClock(rpc.request)
  const { sponsor, attester, reviewer } = accounts
  const asset = manifest.assets['nxUSD'] ?? '0x'
  const { factory, attestations = '0x' as const } = manifest.funding ?? { factory: '0x' }
  const on = (round: Hex) => ({ address: round, abi: quadraticRoundAbi }) as const
  const mint = (to: Pick<Account, 'address'>, assets: bigint) =>
    rpc.send(sponsor, { address: asset, abi: testStablecoinAbi, functionName: 'mint', args: [to.address, assets] })

  async function deployGate(): Promise<Hex> {
    const hash = await rpc.walletOf(sponsor).deployContract({
      ...{ abi: attestationGateAbi, bytecode: ownArtifact('AttestationGate').bytecode },
      args: [attestations, SCHEMA, attester.address, THRESHOLD, zeroAddress, zeroHash, 0],
    })
    return (await rpc.client.waitForTransactionReceipt({ hash })).contractAddress ?? '0x'
  }

  return {
    ...{ rpc, clock, on, mint, asset },

    async deployToken(symbol: string): Promise<Hex> {
      const { bytecode } = ownArtifact('TestStablecoin')
      const hash = await rpc
        .walletOf(sponsor)
        .deployContract({ abi: testStablecoinAbi, bytecode, args: [symbol, symbol, 6] })
      return (await rpc.client.waitForTransactionReceipt({ hash })).contractAddress ?? '0x'
    },

    /** Applications for an hour, gifts from the second hour on for a day, an hour of review. */
    async open(
      terms: {
        milestoneBps?: number[]
        others?: { token: Hex; unitsWad: bigint }[]
        /** The others compute their shares on the chain. */
        posted?: true
      } = {},
    ) {
      const { posted, ...more } = terms
      const matching = posted && { variant: PAIRWISE, results: manifest.funding?.posts, postedParameter: 5n * USD }
      const now = await clock.nowSeconds()
      const times = {
        applyUntil: now + HOUR,
        contributeFrom: now + 2 * HOUR,
        contributeUntil: now + 26 * HOUR,
        reviewUntil: now + 27 * HOUR,
        payoutUntil: now + 2_000 * HOUR,
      }
      const whole = {
        ...{ asset, variant: 0, capBps: 10_000, ...times, reviewer: reviewer.address, gate: await deployGate() },
        ...{ results: zeroAddress, postedParameter: 0n, milestoneBps: [10_000], others: [], metadataURI: 'data:,' },
        ...more,
        ...matching,
      }
      const hash = await rpc.send(accounts.city, {
        ...{ address: factory, abi: roundFactoryAbi, functionName: 'openRound', args: [whole] },
      })
      const { logs } = await rpc.client.getTransactionReceipt({ hash })
      const [opened] = parseEventLogs({ abi: roundFactoryAbi, eventName: 'RoundOpened', logs })
      return { round: opened?.args.round ?? '0x', ...times }
    },

    /** Applies with a document; its address holds it, if it has none. */
    async apply(round: Hex, applicant: Account, words: string, uri?: string): Promise<Hex> {
      const dossier = keccak256(stringToHex(words))
      const args = [dossier, uri ?? `data:,${encodeURIComponent(words)}`]
      await rpc.send(applicant, { ...on(round), functionName: 'applyAsProject', args })
      return dossier
    },

    accept: (round: Hex, applicant: Account, dossier: Hex) =>
      rpc.send(reviewer, {
        ...{ ...on(round), functionName: 'review', args: [applicant.address, dossier, true, zeroHash] },
      }),

    async fund(round: Hex, assets: bigint): Promise<void> {
      await mint(sponsor, assets)
      await rpc.send(sponsor, {
        ...{ address: asset, abi: testStablecoinAbi, functionName: 'approve', args: [round, assets] },
      })
      await rpc.send(sponsor, { ...on(round), functionName: 'fundPool', args: [assets] })
    },

    /** Somebody who can pay gas, has money, and is confirmed as a person. */
    async resident(person: Pick<Account, 'address'>, assets: bigint): Promise<Hex> {
      const gas = { to: person.address, value: parseEther('1') }
      await rpc.client.waitForTransactionReceipt({ hash: await rpc.walletOf(sponsor).sendTransaction(gas) })
      await mint(person, assets)
      const data = encodeAbiParameters(
        [{ type: 'bytes32' }, { type: 'uint256' }],
        [keccak256(person.address), THRESHOLD],
      )
      const said = { recipient: person.address, expirationTime: 0n, revocable: true, refUID: zeroHash, data, value: 0n }
      const hash = await rpc.send(attester, {
        ...{ address: attestations, abi: easAbi, functionName: 'attest' },
        args: [{ schema: SCHEMA, data: said }],
      })
      const { logs } = await rpc.client.getTransactionReceipt({ hash })
      const [attested] = parseEventLogs({ abi: easAbi, eventName: 'Attested', logs })
      return attested?.args.uid ?? zeroHash
    },

    /** @param gifts whole dollars, by number of the project */
    async give(round: Hex, person: Account, attestation: Hex, gifts: Record<number, bigint>): Promise<void> {
      const approval = { address: asset, abi: testStablecoinAbi, functionName: 'approve', args: [round, 10n ** 15n] }
      await rpc.send(person, approval)
      const words = Object.entries(gifts).map(([project, dollars]) => (BigInt(project) << 224n) | (dollars * USD))
      await rpc.send(person, { ...on(round), functionName: 'contribute', args: [attestation, words] })
    },
  }
}
