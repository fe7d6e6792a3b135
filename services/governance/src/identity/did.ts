/** did:key and did:pkh. Both hold all that they say, so nothing is fetched. */
import { inputError } from '@nexus/kit/errors'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import { type Address, bytesToHex, getAddress, isAddress } from 'viem'
import { publicKeyToAddress } from 'viem/utils'
import { decodeMultikey } from './multibase.ts'

export const DID_KEY = 'did:key:'

export const toDidPkh = (chainId: number, account: Address): string => `did:pkh:eip155:${chainId}:${account}`

/** The account of a did:pkh on this chain, or of a did:key with a secp256k1 key. @throws NexusError `bad-did` */
export function resolveAccount(did: string, chainId: number): Address {
  const [, chain, account = ''] = /^did:pkh:eip155:(\d+):(.*)$/.exec(did) ?? []
  if (chain === `${chainId}` && isAddress(account)) return getAddress(account)
  const key = did.startsWith(DID_KEY) ? decodeMultikey('secp256k1', did.slice(DID_KEY.length)) : null
  if (key && secp256k1.utils.isValidPublicKey(key))
    return publicKeyToAddress(bytesToHex(secp256k1.Point.fromBytes(key).toBytes(false)))
  throw inputError(
    'bad-did',
    `${JSON.stringify(did)} names no account of chain ${chainId}: use did:pkh:eip155:${chainId}:ADDRESS, or the did:key of a secp256k1 key (did:key:zQ3s…)`,
  )
}
