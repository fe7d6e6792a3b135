import type { Readable } from '@nexus/actions/reading'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { readEvents } from '@nexus/runtime/events/read'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Address, encodeFunctionData, erc20Abi, isAddressEqual, type PublicClient, zeroAddress } from 'viem'
import { roundsOn } from './network.ts'
import type { RoundOnChain } from './round.ts'
import { tokensOf } from './terms.ts'

interface Chain extends Readable {
  client: Readable['client'] & Pick<PublicClient, 'call'>
}

/** Tokens that a round holds beyond all that it has to pay. */
export interface PlainTransfer {
  token: Address
  /** Null if the token does not tell its balance. */
  assets: bigint | null
  /** Whether `fundPool(0)` takes it now, and where it then goes. Nothing goes to the pool of a round that could lock it. */
  goesTo: 'pool' | 'commons' | null
  /** Whether the reviewer can return it. */
  isReturnable: boolean
}

/** Undefined if the call succeeds. A failed request throws. */
async function revertOf({ client }: Chain, { address, atBlock }: RoundOnChain, data: `0x${string}`) {
  try {
    await client.call({ to: address, data, account: zeroAddress, blockNumber: atBlock })
    return undefined
  } catch (error) {
    const reverted = revertDataOf(error)
    if (reverted === undefined) throw error
    return reverted
  }
}

/** Rounds of the first three releases lack the function, and revert without data. Later ones name the wrong caller. */
export async function canReturnTransfers(chain: Chain, round: RoundOnChain): Promise<boolean> {
  const args = [zeroAddress, zeroAddress, 0n] as const
  const data = encodeFunctionData({ abi: quadraticRoundAbi, functionName: 'returnPlainTransfer', args })
  return (await revertOf(chain, round, data)) !== '0x'
}

/** What the round still has to pay, by number of the token. */
async function readDue(chain: Chain, round: RoundOnChain): Promise<bigint[]> {
  const { client, fromBlock } = roundsOn(chain)
  const contract = { address: round.address, abi: quadraticRoundAbi } as const
  const range = { ...contract, fromBlock, toBlock: round.atBlock, strict: true } as const
  const [[, unpaidMatch], collected, failed, repaid] = await Promise.all([
    client.readContract({ ...contract, functionName: 'result', blockNumber: round.atBlock }),
    readEvents(client, { ...range, eventName: 'ContributedPaid' }),
    readEvents(client, { ...range, eventName: 'PaymentOwed' }),
    readEvents(client, { ...range, eventName: 'OwedPaid' }),
  ])
  const pool = round.status === 'matched' ? unpaidMatch + round.leftoverAssets : round.poolAssets
  return tokensOf(round.terms).map((token, index) => {
    let due = index === 0 ? pool : 0n
    for (const { byToken } of round.given) due += byToken.get(index) ?? 0n
    for (const { args } of collected) if (args.token === index) due -= args.assets
    for (const { args } of failed) if (isAddressEqual(args.token, token)) due += args.assets
    for (const { args } of repaid) if (isAddressEqual(args.token, token)) due -= args.assets
    return due
  })
}

/** Finds plain transfers in the round's own tokens. Any other token that the round holds is one as a whole. */
export async function readPlainTransfers(chain: Chain, round: RoundOnChain): Promise<PlainTransfer[]> {
  // The first release's clr-fund pays donations out of the match, so they would count twice.
  if (round.terms.variant === 'clr-fund' && round.status === 'matched') return []
  const due = await readDue(chain, round)
  const balanceOf = { abi: erc20Abi, functionName: 'balanceOf', blockNumber: round.atBlock } as const
  const found: PlainTransfer[] = []
  for (const [index, token] of tokensOf(round.terms).entries()) {
    const assets = await chain.client.readContract({ ...balanceOf, address: token, args: [round.address] }).then(
      balance => balance - (due[index] ?? 0n),
      error => {
        if (revertDataOf(error) === undefined) throw error
        return null
      },
    )
    if (assets !== null && assets <= 0n) continue
    const adding = encodeFunctionData({ abi: quadraticRoundAbi, functionName: 'fundPool', args: [0n] })
    const target = round.timestamp < round.terms.reviewUntil ? 'pool' : 'commons'
    const isLocking = target === 'pool' && round.terms.lockRisk !== undefined
    const isTaken = index === 0 && !isLocking && (await revertOf(chain, round, adding)) === undefined
    found.push({ token, assets, goesTo: isTaken ? target : null, isReturnable: await canReturnTransfers(chain, round) })
  }
  return found
}
