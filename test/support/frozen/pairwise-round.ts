import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import type { Manifest } from '@nexus/chain/manifest'
import { termsArgument } from '@nexus/funding/actions/powers'
import { parseRoundTerms } from '@nexus/funding/chain/terms-document'
import { accounts } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { type Address, parseEventLogs } from 'viem'

/** Opens a round on `MatchPosts`, from the terms file that earlier releases took. @returns its address */
export async function openPairwiseRound(
  { rpc, manifest }: { rpc: LocalRpc; manifest: Manifest },
  { parameter, ...document }: Record<string, unknown>,
): Promise<Address> {
  const { factory, posts } = manifest.funding ?? {}
  const plain = parseRoundTerms('terms.json', { ...document, variant: 'linear' }, manifest)
  const asset = manifest.assets[plain.asset]
  if (!factory || !posts || !asset) throw new Error(`the network lacks MatchPosts or ${plain.asset}`)
  const postedParameter = BigInt(`${parameter}`)
  const args = [termsArgument({ ...plain, asset, variant: 'pairwise', results: posts, postedParameter })]
  const call = { address: factory, abi: roundFactoryAbi, functionName: 'openRound', args }
  const { logs } = await rpc.client.waitForTransactionReceipt({ hash: await rpc.send(accounts.governor, call) })
  const [opened] = parseEventLogs({ abi: roundFactoryAbi, eventName: 'RoundOpened', logs })
  if (!opened) throw new Error('no round was opened')
  return opened.args.round
}
