import { amountText } from '@nexus/actions/asset'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { approveCall } from '@nexus/chain/token'
import { inputError } from '@nexus/kit/errors'
import { type Account, type Address, erc20Abi, type Hex, parseAbi, parseSignature } from 'viem'
import type { Change } from './changes.ts'
import { getToken, type RoundTokens } from './tokens.ts'

/** As in `IQuadraticRound.Permit`. */
export interface RoundPermit {
  token: number
  v: number
  deadline: number
  assets: bigint
  r: Hex
  s: Hex
}

const permitAbi = parseAbi([
  'function nonces(address owner) view returns (uint256)',
  'function name() view returns (string)',
  'function version() view returns (string)',
  // It is only tried here, as a read.
  'function permit(address owner, address spender, uint256 value, uint256 deadline, uint8 v, bytes32 r, bytes32 s) view',
  'function eip712Domain() view returns (bytes1 fields, string name, string version, uint256 chainId, address verifyingContract, bytes32 salt, uint256[] extensions)',
])

const types = {
  Permit: [
    { name: 'owner', type: 'address' },
    { name: 'spender', type: 'address' },
    { name: 'value', type: 'uint256' },
    { name: 'nonce', type: 'uint256' },
    { name: 'deadline', type: 'uint256' },
  ],
} as const

/** USDC does not declare its domain by ERC-5267. Its name and version suggest one. */
async function readDomain({ client, manifest }: Readable, address: Address) {
  const at = { address, abi: permitAbi } as const
  const declared = await client.readContract({ ...at, functionName: 'eip712Domain' }).catch(() => undefined)
  if (declared) {
    const [, name, version, chainId, verifyingContract] = declared
    return { domain: { name, version, chainId: Number(chainId), verifyingContract }, isDeclared: true }
  }
  const [name, version] = await Promise.all([
    client.readContract({ ...at, functionName: 'name' }),
    client.readContract({ ...at, functionName: 'version' }),
  ])
  return { domain: { name, version, chainId: manifest.chainId, verifyingContract: address }, isDeclared: false }
}

/** Signs an ERC-2612 permit. @returns undefined if the account has no local key, or the token takes no such permit */
async function signPermit(
  { client, manifest }: Readable,
  account: Account,
  round: RoundTokens,
  { token, assets, deadline }: Pick<RoundPermit, 'token' | 'assets' | 'deadline'>,
): Promise<RoundPermit | undefined> {
  if (!account.signTypedData) return undefined
  const at = { address: getToken(round, token).address, abi: permitAbi } as const
  const known = await Promise.all([
    client.readContract({ ...at, functionName: 'nonces', args: [account.address] }),
    readDomain({ client, manifest }, at.address),
  ]).catch(() => undefined) // an approval does the same
  if (!known) return undefined
  const [nonce, { domain, isDeclared }] = known
  const signature = await account.signTypedData({
    domain,
    types,
    primaryType: 'Permit',
    message: { owner: account.address, spender: round.address, value: assets, nonce, deadline: BigInt(deadline) },
  })
  const { r, s, yParity } = parseSignature(signature)
  const permit = { token, v: 27 + yParity, deadline, assets, r, s }
  if (isDeclared) return permit
  const args = [account.address, round.address, assets, BigInt(deadline), permit.v, r, s] as const
  return client.readContract({ ...at, functionName: 'permit', args }).then(
    () => permit,
    () => undefined,
  )
}

/** Lets a round take what is due: by a permit where that works, else by an approval. A sufficient allowance needs neither. */
export async function planPayment(
  network: Readable,
  round: RoundTokens,
  account: Account,
  changes: readonly Change[],
  deadline = round.terms.contributeUntil,
): Promise<{ permits: RoundPermit[]; approvals: PlannedCall[] }> {
  const permits: RoundPermit[] = []
  const approvals: PlannedCall[] = []
  for (const { token, due } of changes) {
    const at = { address: getToken(round, token).address, abi: erc20Abi } as const
    const allowance = await withChainErrors(() =>
      network.client.readContract({ ...at, functionName: 'allowance', args: [account.address, round.address] }),
    )
    if (due <= allowance) continue
    const permit = await signPermit(network, account, round, { token, assets: due, deadline })
    if (permit) permits.push(permit)
    else approvals.push({ label: 'approve', ...approveCall(at.address, round.address, due) })
  }
  return { permits, approvals }
}

/** @throws NexusError `too-little` */
export async function requireBalances(
  { client }: Readable,
  round: RoundTokens,
  account: Address,
  changes: readonly Change[],
): Promise<void> {
  for (const { token, due } of changes) {
    const asset = getToken(round, token)
    const balance = await withChainErrors(() =>
      client.readContract({ address: asset.address, abi: erc20Abi, functionName: 'balanceOf', args: [account] }),
    )
    if (balance < due)
      throw inputError(
        'too-little',
        `${account} has ${amountText(balance, asset)}, and these donations cost ${amountText(due, asset)}: donate less, or send it the rest`,
        { account, token: asset.address, balance, due },
      )
  }
}
