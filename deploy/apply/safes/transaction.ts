/** Signs a Safe's next transaction, and sends it once enough owners have. */
import { rm } from 'node:fs/promises'
import { createWiring } from '@nexus/actions/send-calls'
import { safeTxTypedData } from '@nexus/governance/break-glass'
import type { Call } from '@nexus/governance/call'
import { batchOf, chooseMultiSend, encodeExecution } from '@nexus/governance/safe'
import { approvalOf, approvalsAbi } from '@nexus/governance/safe-abi'
import { type Address, concat, type Hex, hashTypedData, recoverAddress } from 'viem'
import { type Admin, type Calls, type Drafter, send, toCall } from '../step.ts'
import type { World } from '../world.ts'
import { draftName, readDraft, writeDraft } from './draft-file.ts'
import { ensurePart, locatePart, type Safe } from './safe.ts'

const DELEGATE_CALL = 1

export const toTypedData = ({ file }: World, { address, nonce }: Safe, calls: readonly Call[]) =>
  safeTxTypedData({
    chainId: file.chain.id,
    safe: address,
    to: chooseMultiSend(calls, locatePart('multiSend')),
    value: 0n,
    data: batchOf(calls),
    operation: DELEGATE_CALL,
    nonce,
  })

export const hasApproved = async ({ client }: World, { address }: Safe, owner: Address, hash: Hex): Promise<boolean> =>
  (await client.readContract({ address, abi: approvalsAbi, functionName: 'approvedHashes', args: [owner, hash] })) > 0n

export type Progress = 'sent' | 'signed' | 'waiting'

/** @param safe read before the changes were, so that none is sent again under a later nonce */
export async function advanceSafe(
  world: World,
  admin: Admin,
  safe: Safe,
  changes: readonly Calls[],
): Promise<Progress> {
  const draft = readDraft(
    world,
    safe,
    changes.map(({ text }) => text),
  )
  const drafter: Drafter = {
    ...admin,
    sendBy: draft.sendBy,
    choose: async (name, make) => (draft.choices[name] ??= await make()),
  }
  const calls: Call[] = []
  for (const change of changes) calls.push(...(await change.calls(drafter)).map(toCall))
  const typedData = toTypedData(world, safe, calls)
  const hash = hashTypedData(typedData)
  // Without code there, the Safe would use up its nonce and do nothing.
  const multiSend = chooseMultiSend(calls, await ensurePart(createWiring(admin), 'multiSend'))

  let progress: Progress = 'waiting'
  const signatures: Record<string, Hex> = {}
  for (const owner of safe.owners.toSorted((a, b) => (BigInt(a) < BigInt(b) ? -1 : 1))) {
    const signature = draft.signatures[owner]
    if (signature && owner === (await recoverAddress({ hash, signature }).catch(() => undefined)))
      signatures[owner] = signature
    else if (await hasApproved(world, safe, owner, hash)) signatures[owner] = approvalOf(owner)
    else if (owner === admin.account.address) {
      signatures[owner] = await admin.account.signTypedData(typedData)
      progress = 'signed'
    } else if (signature) admin.say(`${owner} must sign again: it signed other calls, or their date has passed`)
  }
  await writeDraft(world, safe.address, { ...draft, signatures }, calls, hash)
  if (Object.keys(signatures).length < safe.threshold) {
    const own = admin.account.address
    const why = safe.owners.includes(own) ? 'has signed already' : 'is no owner'
    if (progress === 'waiting') admin.say(`your key ${own} adds no signature for the Safe ${safe.address}: it ${why}`)
    return progress
  }
  const data = encodeExecution(multiSend, calls, concat(Object.values(signatures)))
  await send(admin, [
    { label: `send transaction ${safe.nonce} of the Safe ${safe.address}`, to: safe.address, value: 0n, data },
  ])
  for (const change of changes) await change.after?.()
  await rm(world.folder.at(draftName(safe.address)))
  return 'sent'
}
