/** Writes to the frozen `NipRegistry` and `CharterRegistry`, by the calls that earlier releases sent. */
import { charterRegistryAbi } from '@nexus/chain/abi/CharterRegistry'
import { nipRegistryAbi } from '@nexus/chain/abi/NipRegistry'
import type { Manifest } from '@nexus/chain/manifest'
import { registryAt } from '@nexus/governance/registry/contracts'
import type { Account } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { type Address, type Hex, toFunctionSelector, toHex, zeroAddress, zeroHash } from 'viem'

interface Chain {
  rpc: LocalRpc
  manifest: Manifest
}

export const sendToNips = ({ rpc, manifest }: Chain, who: Account, functionName: string, ...args: unknown[]) =>
  rpc.send(who, { address: registryAt(manifest, 'nip'), abi: nipRegistryAbi, functionName, args })

export const sendToCharters = ({ rpc, manifest }: Chain, who: Account, functionName: string, ...args: unknown[]) =>
  rpc.send(who, { address: registryAt(manifest, 'charter'), abi: charterRegistryAbi, functionName, args })

const blank = { target: zeroAddress, selector: '0x00000000', id: zeroHash }

/** The things that can carry a clause out, as the contract's `Carrier`. */
export const carriers = {
  function: (target: Address | undefined, signature: string) => ({
    ...blank,
    kind: 0,
    target,
    selector: toFunctionSelector(signature),
  }),
  policy: (target: Address | undefined, id: bigint) => ({ ...blank, kind: 1, target, id: toHex(id, { size: 32 }) }),
  feed: (id: Hex) => ({ ...blank, kind: 2, id }),
}
