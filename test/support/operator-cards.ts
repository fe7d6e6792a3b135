import { planDeclared } from '@nexus/actions/action'
import type { Manifest } from '@nexus/chain/manifest'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { claimsSchema, hashCard } from '@nexus/runtime/network/card'
import { publishCard } from '@nexus/staking/committee/cards'
import { hexToBytes, sha256 } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'

/** The `card.json` of an operator that runs no relayer. Its address stands for its post-quantum key. */
export async function signCard({ chainId, registry }: Manifest, operator: Account, organisation: string) {
  const key = hexToBytes(operator.address)
  const claims = claimsSchema.parse({
    version: 1,
    operator: operator.address,
    pqPublicKey: Buffer.from(key).toString('base64'),
    pqPublicKeyHash: sha256(key),
    url: 'https://relayer.example.org',
    certificate: null,
    chainId,
    registry,
    organisation,
    issuedAt: 1,
  })
  const signature = await privateKeyToAccount(operator.privateKey).sign({ hash: hashCard(claims) })
  return JSON.stringify({ ...claims, signature })
}

/** Publishes an account's card, so that the seats can name it in a committee. */
export async function offerOperator(
  { rpc, manifest }: { rpc: LocalRpc; manifest: Manifest },
  operator: Account,
  organisation: string,
): Promise<void> {
  const context = { chain: { client: rpc.client, manifest }, account: accounts.keeper.address }
  const { calls } = await planDeclared(context, publishCard, { card: await signCard(manifest, operator, organisation) })
  for (const call of calls) await rpc.send(accounts.keeper, call)
}
