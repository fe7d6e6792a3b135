import { type Asset, amountText, readBalance } from '@nexus/actions/asset'
import { isFalseAnswer, transferCall } from '@nexus/chain/token'
import { inputError } from '@nexus/kit/errors'
import { explainFailure, isRefusal } from '@nexus/runtime/rpc/failures'
import { type Address, encodeFunctionData, erc20Abi, hexToBigInt } from 'viem'
import { simulateBlocks } from 'viem/actions'
import type { DeployedNetwork } from '../network/network.ts'

/** Large enough that a fee in basis points does not round to 0. */
const TRIAL_TOKENS = 100n
/** An account that no token knows. */
const RECEIVER: Address = '0x7070707070707070707070707070707070707070'

/**
 * Simulates a transfer, so that an unfit token costs no gas. It needs some of the token in `from`, and tries nothing without.
 * @returns a warning, if the endpoint cannot show what arrives
 * @throws NexusError `unfit-token`
 */
export async function tryToken(
  client: DeployedNetwork['client'],
  asset: Asset,
  from: Address,
): Promise<string | undefined> {
  const held = await readBalance({ client }, asset.address, from)
  const trial = TRIAL_TOKENS * 10n ** BigInt(asset.decimals)
  const assets = held < trial ? held : trial
  if (assets === 0n) return undefined
  const unfit = (why: string) => inputError('unfit-token', `token: ${why}`, { token: asset.address })

  const sending = {
    account: from,
    to: asset.address,
    data: encodeFunctionData(transferCall(asset.address, RECEIVER, assets)),
  }
  const isRefused = await client.call(sending).then(
    ({ data }) => isFalseAnswer(sending.data, data),
    error => {
      if (isRefusal(error)) return true
      throw explainFailure(error)
    },
  )
  if (isRefused)
    throw unfit(
      `${asset.symbol} refuses to move ${amountText(assets, asset)} of ${from}. Its issuer may have paused it, or blocked this account: ask the issuer, or choose another token`,
    )

  const balance = {
    to: asset.address,
    data: encodeFunctionData({ abi: erc20Abi, functionName: 'balanceOf', args: [RECEIVER] }),
  }
  const [block] = await simulateBlocks(client, { blocks: [{ calls: [balance, sending, balance] }] }).catch(() => [])
  const [before, sent, after] = block?.calls ?? []
  if (before?.status !== 'success' || sent?.status !== 'success' || after?.status !== 'success')
    return `the endpoint gave no simulation (eth_simulateV1), so check yourself that ${asset.symbol} takes no fee on transfers`
  const arrived = hexToBigInt(after.data) - hexToBigInt(before.data)
  if (arrived !== assets)
    throw unfit(
      `${amountText(arrived, asset)} arrive when ${amountText(assets, asset)} are sent. Bonds and pools need the whole amount: choose a token without a fee on transfers`,
    )
  return undefined
}
