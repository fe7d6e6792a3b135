/** How many keys it takes to act as an admin. A report cannot say so: an earlier block would need an archive node. */
import type { Readable } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { type Address, parseAbi } from 'viem'
import type { Statement } from './operators.ts'

const abi = parseAbi([
  'function getOwners() view returns (address[])',
  'function getThreshold() view returns (uint256)',
])
/** EIP-7702: a key still controls such an account. */
const DELEGATION = '0xef0100'

type Client = Pick<Readable['client'], 'getCode' | 'readContract'>

/** The owners of a Safe, or what else controls the account. */
export async function readOwners(client: Client, address: Address) {
  const code = await client.getCode({ address })
  if (!code || code.startsWith(DELEGATION)) return 'key'
  const answer = await unlessRefused(() =>
    Promise.all([
      client.readContract({ address, abi, functionName: 'getOwners' }),
      client.readContract({ address, abi, functionName: 'getThreshold' }),
    ]),
  )
  return 'value' in answer ? { owners: answer.value[0], threshold: Number(answer.value[1]) } : 'contract'
}

export async function describeAdminKeys(client: Client, account: Address): Promise<Statement[]> {
  const found = await readOwners(client, account)
  if (found === 'contract') return []
  if (found === 'key' || found.threshold === 1) return [{ key: 'control.one-key', values: { account } }]
  return [{ key: 'control.safe', values: { account, count: found.threshold, size: found.owners.length } }]
}
