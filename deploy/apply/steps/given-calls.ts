/**
 * Calls that no field of the network file states, such as a ruling or a pause. No plan can see their effect, so a record beside their
 * file keeps a repeated apply from sending them again.
 */
import { existsSync } from 'node:fs'
import { readFile, rename, rm } from 'node:fs/promises'
import { createWiring } from '@nexus/actions/send-calls'
import type { Call } from '@nexus/governance/call'
import { parseCalls, unwrapExport } from '@nexus/governance/calls-file'
import { contractsOf } from '@nexus/governance/contracts'
import { asRailReads, callLines, decodeCalls } from '@nexus/governance/decode'
import { batchOf } from '@nexus/governance/safe'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { mined } from '@nexus/runtime/chain/create2'
import { readEvents } from '@nexus/runtime/events/read'
import { readConfig } from '@nexus/runtime/service/config'
import {
  encodeRecord,
  type Journal,
  type JournalStore,
  openJournal,
  readRecord,
} from '@nexus/runtime/transactions/journal'
import { resumeTransactions } from '@nexus/runtime/transactions/send'
import { type Hex, hashTypedData, keccak256, parseAbi } from 'viem'
import { z } from 'zod'
import type { Safe } from '../safes/safe.ts'
import { toTypedData } from '../safes/transaction.ts'
import type { Step } from '../step.ts'
import type { World } from '../world.ts'

const GAS = 200_000n
const executionAbi = parseAbi(['event ExecutionSuccess(bytes32 indexed txHash, uint256 payment)'])

const files: JournalStore = {
  read: async file => (existsSync(file) ? readFile(file, 'utf8') : undefined),
  write: (file, text) => (text === undefined ? rm(file, { force: true }) : writeFileDurably(file, [text])),
  locate: file => file,
}

/** The Safe's transaction that this machine has worked out. */
interface Drafted {
  nonce: number
  hash: Hex
  labels: string[]
}

const draftAt = (world: World, safe: Safe, calls: readonly Call[]): Drafted => ({
  nonce: safe.nonce,
  hash: hashTypedData(toTypedData(world, safe, calls)),
  labels: calls.map(labelOf),
})

/** @throws NexusError `unfinished-run` if a wallet may have sent the same calls in another form */
async function isExecuted(world: World, safe: Safe, calls: readonly Call[], record: string): Promise<boolean> {
  const drafted = await readRecord<Drafted>(files, record)
  if (!drafted || drafted.nonce >= safe.nonce) return false
  const { nonce, hash, labels } = drafted
  const present = draftAt(world, { ...safe, nonce }, calls)
  const repeated = present.labels.filter(label => labels.includes(label))
  if (repeated.length === 0) return false
  if (hash !== present.hash)
    throw inputError(
      'unfinished-run',
      `${repeated.join(', ')} was signed in transaction ${nonce} of the Safe ${safe.address}, which is over: remove it from the file. To send it again, delete ${record}`,
    )
  const fromBlock = BigInt(world.manifest.deployedAtBlock)
  const events = await readEvents(world.client, { address: safe.address, abi: executionAbi, fromBlock, strict: true })
  if (events.some(({ args }) => args.txHash === hash)) return true
  throw inputError(
    'unfinished-run',
    `these calls were signed as transaction ${nonce} of the Safe ${safe.address}, which has sent another with that number. If that did not make them, delete ${record} and apply again`,
  )
}

/** By content, so that a file can be corrected after one of its calls has failed. */
const labelOf = (call: Call): string => `call ${keccak256(batchOf([call])).slice(2, 14)} to ${call.to}`

function listUnsent(calls: readonly Call[], { entries }: Journal): Call[] {
  const sent = Map.groupBy(entries, ({ label }) => label)
  return calls.filter(call => !sent.get(labelOf(call))?.pop())
}

export function planGivenCalls(callsFile: string): Step {
  const [sentFile, journalFile, draftFile] = [`${callsFile}.sent`, `${callsFile}.sending`, `${callsFile}.signed`]
  if (!existsSync(callsFile) && existsSync(sentFile))
    throw inputError('no-file', `the calls of ${callsFile} were sent, and are now in ${sentFile}`, { file: callsFile })
  const json = readConfig(callsFile, z.unknown())
  let isSent = false
  async function finish() {
    isSent = true
    await rename(callsFile, sentFile)
    for (const record of [journalFile, draftFile]) await files.write(record, undefined)
  }
  return async world => {
    const { file, manifest, contracts, safes } = world
    if (contracts) throw inputError('usage', 'the network is not deployed yet: apply without --calls first')
    if (isSent) return []
    const calls = parseCalls(unwrapExport(json, callsFile, manifest.chainId, file.admin), contractsOf(manifest))
    const journal = await openJournal(files, journalFile)
    const unsent = listUnsent(calls, journal)
    const safe = safes.get(file.admin)
    if (safe && (await isExecuted(world, safe, unsent, draftFile)))
      return [{ kind: 'change', text: `rename ${callsFile}, whose calls the Safe has sent already`, run: finish }]
    const lines = callLines(await decodeCalls(asRailReads(manifest), calls))
    const earlier = calls.length - unsent.length
    return [
      {
        kind: 'change',
        text: `call ${lines.map(line => line.trim()).join('; ')}${earlier > 0 ? `, but for the ${earlier} that an earlier apply sent` : ''}`,
        gas: GAS * BigInt(unsent.length),
        wei: unsent.reduce((sum, { value }) => sum + value, 0n),
        from: file.admin,
        async calls() {
          if (safe) await files.write(draftFile, encodeRecord(draftAt(world, safe, unsent)))
          return unsent.map(call => ({ ...call, label: labelOf(call) }))
        },
        async sendOnce(admin) {
          const wiring = { ...createWiring(admin), journal, say: admin.say }
          await resumeTransactions(wiring)
          for (const call of listUnsent(calls, journal))
            admin.say(`${labelOf(call)}: ${(await mined(wiring, labelOf(call), call, 'step')).transactionHash}`)
        },
        after: finish,
      },
    ]
  }
}
