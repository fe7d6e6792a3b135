/** A recovery gives an officer's Safe away if the officer stays silent. */
import { type ActionContext, type ActionPlan, actionCall, defineAction } from '@nexus/actions/action'
import { type Duty, type DutyArea, type DutyContext, type DutyKind, toDuty } from '@nexus/actions/duty'
import { addressField, hashField } from '@nexus/actions/fields'
import type { Readable } from '@nexus/actions/reading'
import { unlessUnknown } from '@nexus/actions/unless-unknown'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { refusal } from '@nexus/kit/refusal'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, concat, encodeFunctionData, getAddress, type Hex, isAddress, zeroAddress } from 'viem'
import { approvalOf, approvalsAbi, safeAbi } from '../safe-abi.ts'
import { say } from './messages.ts'
import {
  describeOwnerChange,
  listOperations,
  listTimelocks,
  readOwnerChange,
  readSafeOwners,
  recoveryAbi,
} from './recovery.ts'

/** Finds the timelock in which an operation is pending. It reads no events, so a wrong manifest cannot stop a cancellation. */
async function findPending(chain: Readable, safe: Address, id: Hex) {
  const ask = { abi: recoveryAbi, functionName: 'isOperationPending', args: [id] } as const
  for (const one of await listTimelocks(chain, safe))
    if (await unlessUnknown(chain.client.readContract({ ...ask, address: one.address }))) return one
  return undefined
}

/** Owners approve on chain, and the last one sends. So they need neither the admin's files nor Safe's own service. */
async function planAsOwner(
  { chain, account }: ActionContext,
  safe: Address,
  to: Address,
  data: Hex,
): Promise<ActionPlan> {
  const { client } = chain
  const sender = getAddress(account)
  const owners = await readSafeOwners(chain, safe)
  if (!owners.includes(sender)) throw refusal('not-allowed', say('who'))
  const contract = { address: safe, abi: [...safeAbi, ...approvalsAbi] } as const
  const transaction = [to, 0n, data, 0, 0n, 0n, 0n, zeroAddress, zeroAddress] as const
  const nonce = await client.readContract({ ...contract, functionName: 'nonce' })
  const hash = await client.readContract({
    ...contract,
    functionName: 'getTransactionHash',
    args: [...transaction, nonce],
  })
  const hasApproved = async (owner: Address) =>
    (await client.readContract({ ...contract, functionName: 'approvedHashes', args: [owner, hash] })) > 0n
  const approvals: Hex[] = []
  for (const owner of owners.toSorted((a, b) => (BigInt(a) < BigInt(b) ? -1 : 1)))
    if (owner === sender || (await hasApproved(owner))) approvals.push(approvalOf(owner))
  const count = Number(await client.readContract({ ...contract, functionName: 'getThreshold' })) - approvals.length
  if (count > 0)
    return {
      calls: [actionCall(say('approveCall', { safe }), { ...contract, functionName: 'approveHash', args: [hash] })],
      warnings: [say('needsMore', { count })],
    }
  const args = [...transaction, concat(approvals)]
  return { calls: [actionCall(say('cancelCall', { safe }), { ...contract, functionName: 'execTransaction', args })] }
}

export const cancelRecovery = defineAction({
  name: 'officer.cancelRecovery',
  title: say('cancel'),
  about: say('cancelAbout'),
  who: say('who'),
  done: say('sent'),
  fields: { safe: addressField(say('safe')), operation: hashField(say('operation')) },
  async plan(context, { safe, operation }): Promise<ActionPlan> {
    const { chain, account } = context
    const timelock = await findPending(chain, safe, operation)
    if (!timelock) throw refusal('no-recovery', say('notPending'))
    const call = { address: timelock.address, abi: recoveryAbi, functionName: 'cancel', args: [operation] } as const
    if (getAddress(account) === safe) return { calls: [actionCall(say('cancelCall', { safe }), call)] }
    return planAsOwner(context, safe, timelock.address, encodeFunctionData(call))
  },
})

const cancel: DutyKind = { name: cancelRecovery.name, role: 'officer', action: cancelRecovery }

type SafeContext = Pick<DutyContext, 'account' | 'readItem'> & { chain: Readable }

async function findOfSafe({ chain, account, readItem }: SafeContext, safe: Address): Promise<Duty[]> {
  const timelocks = await listTimelocks(chain, safe)
  if (timelocks.length === 0) return []
  const owners = await readSafeOwners(chain, safe)
  if (account !== safe && !owners.includes(account)) return []
  const lists = await Promise.all(
    timelocks.map(({ address }) =>
      readItem(`the timelock ${address} of ${safe}`, () => listOperations(chain, address)),
    ),
  )
  const pending = lists.flatMap(operations => operations ?? []).filter(({ state }) => state === 'pending')
  return pending.map(({ id, calls, readyAt }) => {
    const change = readOwnerChange(safe, owners, calls)
    // With the time in its ID, an operation that is scheduled again is told again.
    return toDuty(cancel, `${safe}:${id}:${readyAt}`, {
      task: change ? say('task', { safe, ...describeOwnerChange(change) }) : say('otherTask', { safe }),
      ifSilent: say('silent'),
      deadline: readyAt,
      page: '#/mine',
      input: { safe, operation: id },
    })
  })
}

/** Lists a Safe's own duties to cancel. An account that is no Safe has none. @throws if a timelock cannot be read */
export const listRecoveries = (chain: Readable, safe: Address): Promise<Duty[]> =>
  findOfSafe({ chain, account: safe, readItem: (_item, read) => read() }, safe)

/** Lists the officers of each group that the network's bridge has sold. A sold cover keeps them when the manifest names others. */
export async function listGroupOfficers({ client, manifest }: Readable): Promise<Address[]> {
  const { payoutRuns: address, officers, formerProviders = [], deployedAtBlock } = manifest
  if (!address || !officers) return []
  const sellers = [officers.provider, ...formerProviders].map(one => getAddress(one))
  const events = await readEvents(client, {
    address,
    abi: payoutRunsAbi,
    fromBlock: BigInt(deployedAtBlock),
    strict: true,
  })
  return events.flatMap(({ eventName, args }) =>
    eventName === 'Enrolled' && sellers.includes(args.seller) ? [args.initiator, args.approver] : [],
  )
}

/** The admin writes the manifest. So a Safe has this duty whether or not the manifest names it, and so has an owner with its ID. */
async function findDuties(context: DutyContext): Promise<Duty[]> {
  const { initiator = [], approver = [] } = context.chain.manifest.officers ?? {}
  const [kind, safeOfId = ''] = context.wantedId?.split(':') ?? []
  const wanted = kind === cancel.name && isAddress(safeOfId) ? safeOfId : []
  const ofGroups = (await context.readItem('the officers of sold covers', () => listGroupOfficers(context.chain))) ?? []
  const safes = new Set([context.account, initiator, approver, ofGroups, wanted].flat().map(one => getAddress(one)))
  const found = await Promise.all(
    [...safes].map(safe => context.readItem(`the recovery of ${safe}`, () => findOfSafe(context, safe))),
  )
  return found.flatMap(duties => duties ?? [])
}

export const officerArea: DutyArea = { title: say('title'), kinds: [cancel], actions: [cancelRecovery], findDuties }
