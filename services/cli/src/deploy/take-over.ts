/** `deploy hand-over` to an existing Safe: its owners and the admin run the command in turn. */

import { createWiring, sendCalls } from '@nexus/actions/send-calls'
import { ADMIN, type Founding } from '@nexus/deploy/network/hand-over'
import type { SendAsSafe } from '@nexus/deploy/network/take-over'
import type { SendAsAdmin } from '@nexus/governance/call'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { holdersOf } from '@nexus/governance/powers/powers'
import { safeBatch } from '@nexus/governance/safe-batch'
import { planSafeStep, requireSafe } from '@nexus/governance/signing/safe-step'
import { readOldSingleton } from '@nexus/governance/take-over/check'
import { inputError } from '@nexus/kit/errors'
import { mined } from '@nexus/runtime/chain/create2'
import type { Address, LocalAccount } from 'viem'
import { requireAbsent, writeJson } from '../shared/files.ts'
import type { CommandNetwork } from '../shared/network.ts'

/** Ends a run that has done its part. The message says who is next. */
export class AwaitsOthers extends Error {}

/** @param batchFile where to write the Safe's next transaction, in place of approving it */
export async function connectOwners(
  network: CommandNetwork,
  account: LocalAccount,
  address: Address,
  batchFile?: string,
): Promise<Founding> {
  const { accessManager, deployedAtBlock, chainId } = network.manifest
  const sender = { network, account, abi: eventsAndErrorsAbi }
  const wiring = createWiring(sender)
  const old = batchFile && (await readOldSingleton(wiring.client, address))
  if (old)
    throw inputError(
      'unsuitable-safe',
      `--unsigned cannot be used for the Safe ${address}: its version ${old.version} must migrate by a delegate call, which a file of Safe's Transaction Builder cannot carry. Each owner runs this command with her key instead`,
      { safe: address },
    )
  const admins = (await holdersOf(wiring.client, accessManager, BigInt(deployedAtBlock))).get(ADMIN) ?? []
  const admin = admins.find(one => one === account.address) ?? admins[0] ?? account.address

  const sendAsSafe: SendAsSafe = async (label, calls) => {
    const safe = await requireSafe(network, address)
    if (batchFile) {
      await requireAbsent(batchFile)
      await writeJson(
        batchFile,
        safeBatch({ chainId, safe: address, name: label, description: label, createdAtMs: Date.now() }, calls),
      )
      throw new AwaitsOthers(
        `To ${label}, send ${batchFile} with the Transaction Builder of Safe's app. Then run this command again.`,
      )
    }
    const owner = safe.owners.find(one => one === account.address)
    const step = await planSafeStep(network, safe, { calls, sender: owner, expected: undefined, isRepeatable: true })
    if (step.call) await sendCalls(sender, [step.call])
    if (!step.executes)
      throw new AwaitsOthers(
        `To ${label}, transaction ${step.nonce} of the Safe has ${step.approvals.length} of ${step.threshold} approvals. The next owner runs this command, with the same files. Its hash is ${step.hash}.`,
      )
  }
  const sendAsAdmin: SendAsAdmin = ({ label, ...call }) => {
    if (admin === address) return sendAsSafe(label, [call])
    if (admin === account.address) return mined(wiring, label, call)
    throw new AwaitsOthers(`To ${label}, the admin ${admin} runs this command.`)
  }
  return { founder: { address: admin }, saltNonce: 0n, sendAsAdmin, sendAsSafe }
}
