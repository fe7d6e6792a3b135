/** Calls that no field of the network file states, such as a ruling or a pause. */
import { rename } from 'node:fs/promises'
import { parseCalls } from '@nexus/governance/calls-file'
import { contractsOf } from '@nexus/governance/contracts'
import { asRailReads, callLines, decodeCalls } from '@nexus/governance/decode'
import { inputError } from '@nexus/kit/errors'
import { readConfig } from '@nexus/runtime/config'
import { z } from 'zod'
import type { Step } from '../step.ts'

const GAS = 200_000n

export function planGivenCalls(callsFile: string): Step {
  const json = readConfig(callsFile, z.unknown())
  let isSent = false
  return async ({ file, manifest, contracts }) => {
    if (contracts) throw inputError('usage', 'the network is not deployed yet: apply without --calls first')
    if (isSent) return []
    const calls = parseCalls(json, contractsOf(manifest))
    const lines = callLines(await decodeCalls(asRailReads(manifest), calls))
    return [
      {
        kind: 'change',
        text: `call ${lines.map(line => line.trim()).join('; ')}`,
        gas: GAS * BigInt(calls.length),
        wei: calls.reduce((sum, { value }) => sum + value, 0n),
        from: file.admin,
        calls: async () => calls.map((call, n) => ({ ...call, label: `call ${n + 1} of ${callsFile}` })),
        async after() {
          isSent = true
          await rename(callsFile, `${callsFile}.sent`) // the same command would send them again
        },
      },
    ]
  }
}
