/** Finds attestations without reading logs, through the Indexer of the Ethereum Attestation Service (EAS). */
import { SINGLETON_FACTORY } from '@nexus/chain/singleton-factory'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import {
  type Address,
  ContractFunctionZeroDataError,
  concat,
  getContractAddress,
  type Hex,
  isAddressEqual,
  type PublicClient,
  pad,
  parseAbi,
  zeroHash,
} from 'viem'

export const indexerAbi = parseAbi([
  'function getEAS() view returns (address)',
  'function indexAttestations(bytes32[] attestationUIDs)',
  'function isAttestationIndexed(bytes32 attestationUID) view returns (bool)',
  'function getSchemaAttesterRecipientAttestationUIDs(bytes32 schemaUID, address attester, address recipient, uint256 start, uint256 length, bool reverseOrder) view returns (bytes32[])',
  'error InvalidAttestation()',
])

/** Where the authors of EAS have deployed an Indexer, by chain ID. A test compares this with `deployments/` of their package. */
export const officialIndexers: ReadonlyMap<number, Address> = new Map<number, Address>([
  [10, '0x6dd0CB3C3711c8B5d03b3790e5339Bbc2Bbcf934'], // OP Mainnet
  [40, '0x6Abe1F9489B97d9f11E1347567f61137BC61B6F9'], // Telos
  [130, '0xE6afd49f7beF444e39BFDFbB6BE63119a8BdE88F'], // Unichain
  [137, '0x12d0f50Eb2d67b14293bdDA2C248358f3dfE5308'], // Polygon
  [324, '0x8AdA7852df64A66ca89EFc82144e6be71Bd53B4E'], // ZKsync
  [1_868, '0x16613642e9793d413c296f9AB5457077b99AA7B0'], // Soneium
  [8_453, '0x37AC6006646f2e687B7fB379F549Dc7634dF5b84'], // Base
  [42_170, '0x7182Be5e84aFEe9Dc29C69D081F8A0FA834d6CB8'], // Arbitrum Nova
  [42_220, '0x76591b332d0F099E89FA335fC827D44C47705D2f'], // Celo
  [57_073, '0xd87dCB0E5E0044Ba5Aa57D383cd3f8D0509a42b9'], // Ink
  [80_002, '0x9F07c0B0E52C36D78Ac8ABfC543c77f83888ac64'], // Polygon Amoy
  [84_532, '0x2C7BCE69D5Ee84EF73CC9286416F68E60F9A61b3'], // Base Sepolia
  [421_614, '0x501D6d86240De5A57E91414356ad4B1778F0AB18'], // Arbitrum Sepolia
  [534_351, '0x7C2cb1eDC328491da52de2a0afc44D3B0Ae7ee17'], // Scroll Sepolia
  [534_352, '0x8314bc1B2f7F286cb4f0323FE7119C0F99D4A083'], // Scroll
  [11_155_111, '0xaEF4103A04090071165F78D45D83A0C0782c2B2a'], // Sepolia
  [11_155_420, '0x97e6822A36E38D4d93C0c810CC2be1C6Fd492b64'], // OP Sepolia
])

export interface IndexerChain {
  client: Pick<PublicClient, 'readContract'>
  /** Without it, the chain's official Indexer is not tried. */
  chainId?: number | undefined
}

/**
 * The address of the Indexer that anyone can deploy for an attestation service, and the call of the singleton factory that does so.
 * The address follows from the service alone, so no manifest or gate has to name it.
 */
export async function placeIndexer(attestations: Address): Promise<{ address: Address; data: Hex }> {
  const { INDEXER_BYTECODE } = await import('./bytecode.ts')
  const bytecode = concat([INDEXER_BYTECODE, pad(attestations)])
  const address = getContractAddress({ opcode: 'CREATE2', from: SINGLETON_FACTORY, salt: zeroHash, bytecode })
  return { address, data: concat([zeroHash, bytecode]) }
}

const indexes = ({ client }: IndexerChain, address: Address, attestations: Address): Promise<boolean> =>
  client.readContract({ address, abi: indexerAbi, functionName: 'getEAS' }).then(
    service => isAddressEqual(service, attestations),
    error => {
      const hasNoCode = error instanceof Error && error.cause instanceof ContractFunctionZeroDataError
      if (!hasNoCode && revertDataOf(error) === undefined) throw error
      return false
    },
  )

/** The Indexer of an attestation service: the chain's official one, else that of `placeIndexer`. Undefined if neither is deployed. */
export async function findIndexer(chain: IndexerChain, attestations: Address): Promise<Address | undefined> {
  const official = officialIndexers.get(chain.chainId ?? 0)
  if (official && (await indexes(chain, official, attestations))) return official
  const { address } = await placeIndexer(attestations)
  return (await indexes(chain, address, attestations)) ? address : undefined
}

/** Only the attester can lengthen an account's list. Older entries are left to the scan. */
const MAX_LISTED = 16n

/** The UIDs that are indexed for an account, the last first. An empty list does not show that the account has no attestation. */
export async function listIndexed(
  chain: IndexerChain,
  { attestations, schema, attester }: { attestations: Address; schema: Hex; attester: Address },
  account: Address,
): Promise<readonly Hex[]> {
  const address = await findIndexer(chain, attestations)
  if (!address) return []
  return chain.client.readContract({
    address,
    abi: indexerAbi,
    functionName: 'getSchemaAttesterRecipientAttestationUIDs',
    args: [schema, attester, account, 0n, MAX_LISTED, true],
  })
}
