import { randomBeaconAbi } from '@nexus/chain/abi/RandomBeacon'
import { timedPanelsAbi } from '@nexus/chain/abi/TimedPanels'
import type { Hex } from '@nexus/kit/canonical'
import { HOUR } from '@nexus/kit/time'
import { jsonOf, type Transport } from '@nexus/runtime/http/transport'
import { errorFields } from '@nexus/runtime/service/log'
import { zeroHash } from 'viem'
import { EVERY_PASS, type Plan, type View } from '../tasks/job.ts'

export interface DrawsDeps {
  /** GrievancePanels or TimedPanels. */
  panels: Hex
  drandUrls: readonly string[]
  transport: Pick<Transport, 'request'>
}

export interface Draw {
  /** A block, or a time in unix seconds where panels are drawn by time. */
  drawBlock: bigint
  /** "complaint 17" */
  name: string
  /** Advances it. */
  command: string
  budget?: string
}

/** What a draw waits for; undefined once its random number is on chain. */
export type AwaitDraw = (view: View, draw: Draw) => Promise<Plan | undefined>

/** drand signs a round every three seconds. */
const RETRY_SECONDS = 60

/** Brings the random numbers of draws by time on chain. The beacon checks each signature, so no server is trusted. */
export function createDraws({ panels, drandUrls, transport }: DrawsDeps): AwaitDraw {
  const contract = { address: panels, abi: timedPanelsAbi } as const

  /** The answer of drand's HTTP API is { round, randomness, signature }. */
  async function fetchSignature(base: string, round: bigint): Promise<Hex> {
    const url = `${base}/public/${round}`
    const answer = await transport.request({ method: 'GET', url, timeoutMs: 5_000, mostBytes: 4_096 })
    const { signature } = (jsonOf(answer) ?? {}) as { signature?: unknown } // checked below
    if (typeof signature === 'string' && /^[0-9a-f]{96}$/.test(signature)) return `0x${signature}`
    throw new Error(`it answers with status ${answer.status} and no signature`)
  }

  return async (view, { drawBlock, name, command, budget }) => {
    const now = view.head.timestamp
    const [round, number] = await view.read<readonly [bigint, Hex]>({
      ...contract,
      functionName: 'drawBlockAt',
      args: [drawBlock],
    })
    if (number !== zeroHash) return undefined
    const [beacon] = await view.simulate<Hex>([{ ...contract, functionName: 'beacon' }])
    // Panels that draw by blocks have no beacon.
    if (!beacon?.ok) return { lookAt: EVERY_PASS }
    if (now < drawBlock) return { lookAt: Number(drawBlock) }

    const byHand = `${command} --signature HEX`
    const problems = drandUrls.length === 0 ? ['drandUrls is empty'] : []
    for (const base of drandUrls) {
      const { host } = new URL(base)
      const signature = await fetchSignature(base, round).catch(error => {
        problems.push(`${host}: ${errorFields(error).error}`)
      })
      if (!signature) continue
      const call = { address: beacon.result, abi: randomBeaconAbi, functionName: 'publish', args: [round, signature] }
      const [answer] = await view.simulate([call])
      const what = `publish the random number for ${name}`
      if (answer?.ok) return { steps: [{ key: `publish-round:${name}:${round}`, call, what, command: byHand, budget }] }
      problems.push(`${host}: the beacon refuses its signature`)
    }
    const message = `the panel of ${name} cannot be drawn without round ${round} of drand (${problems.join('; ')}). Correct drandUrls, or run: ${byHand}`
    return { overdue: [{ code: 'draw-late', message, afterSeconds: HOUR }], lookAt: now + RETRY_SECONDS }
  }
}
