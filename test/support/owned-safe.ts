/** A Safe as its app makes it, whose owners sign without the code of Nexus. */
import type { Call } from '@nexus/governance/call'
import { createSafe } from '@nexus/governance/create-safe'
import { ensureDeployed, ensureSingletonFactory, mined, safeArtifact, type Wiring } from '@nexus/runtime/chain/create2'
import {
  type Address,
  concat,
  createPublicClient,
  createWalletClient,
  encodeFunctionData,
  type Hex,
  http,
  zeroAddress,
} from 'viem'
import { person } from './growing-network.ts'

export const { abi: fullSafeAbi } = safeArtifact('Safe.sol/Safe')

export function connectPerson(url: string, n: number): Wiring {
  const transport = http(url, { retryCount: 0 })
  return {
    client: createPublicClient({ transport, pollingInterval: 20, cacheTime: 0 }),
    wallet: createWalletClient({ transport, account: person(n) }),
  }
}

export async function signInOrder(signers: readonly number[], hash: Hex): Promise<Hex> {
  const keys = signers.map(person).sort((a, b) => (BigInt(a.address) < BigInt(b.address) ? -1 : 1))
  return concat(await Promise.all(keys.map(key => key.sign({ hash }))))
}

export type OwnedSafe = Awaited<ReturnType<typeof createOwnedSafe>>

/** Any two of the owners act for it. */
export async function createOwnedSafe(wiring: Wiring, owners: readonly number[], singleton?: Address) {
  const { client } = wiring
  await ensureSingletonFactory(wiring)
  const deploy = (name: string) => ensureDeployed(wiring, name, safeArtifact(name))
  const handler = await deploy('handler/CompatibilityFallbackHandler.sol/CompatibilityFallbackHandler')
  const address = await createSafe(wiring, {
    owners: owners.map(n => person(n).address),
    threshold: 2,
    saltNonce: await client.getBlockNumber(),
    safeSingleton: singleton ?? (await deploy('Safe.sol/Safe')),
    safeProxyFactory: await deploy('proxies/SafeProxyFactory.sol/SafeProxyFactory'),
    fallbackHandler: handler,
  })
  return { handler, ...connectSafe(wiring, address, owners) }
}

/** Acts for a Safe of any version. */
export function connectSafe(wiring: Wiring, address: Address, owners: readonly number[]) {
  const { client } = wiring
  const read = (functionName: string, ...args: unknown[]) =>
    client.readContract({ address, abi: fullSafeAbi, functionName, args })
  const own = (functionName: string, ...args: unknown[]): Call => ({
    to: address,
    value: 0n,
    data: encodeFunctionData({ abi: fullSafeAbi, functionName, args }),
  })
  /** @returns the call that sends the signed transaction */
  async function sign({ to, value, data }: Call, { signers = owners.slice(0, 2), operation = 0, ahead = 0n } = {}) {
    const fields = [to, value, data, operation, 0n, 0n, 0n, zeroAddress, zeroAddress]
    const hash = await read('getTransactionHash', ...fields, BigInt(`${await read('nonce')}`) + ahead)
    return own('execTransaction', ...fields, await signInOrder(signers, hash as Hex)) // as the ABI says
  }
  const execute = async (...args: Parameters<typeof sign>) =>
    mined(wiring, 'a transaction of the Safe', await sign(...args))
  return { address, read, own, sign, execute }
}
