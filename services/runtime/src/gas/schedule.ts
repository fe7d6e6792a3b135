/**
 * Measures what a chain charges for state. Every fixed amount of gas in Nexus is written for Prague's schedule, which Osaka kept. A fork
 * can multiply it (EIP-8037), and no RPC method names a chain's fork.
 */
import { NexusError, tryAgainError } from '@nexus/kit/errors'
import { type Hex, isHex, size, slice } from 'viem'
import { explainFailure, wordsOf } from '../rpc/failures.ts'

/** The gas of four operations, each with the few instructions around it. */
export interface GasSchedule {
  coldRead: number
  newSlot: number
  newContract: number
  codeByte: number
}

interface Caller {
  request(call: { method: 'eth_call'; params: [{ data: Hex; gas: Hex }, 'latest'] }): Promise<unknown>
}

export const PRAGUE: GasSchedule = { coldRead: 2_107, newSlot: 22_108, newContract: 32_030, codeByte: 200 }

/** An endpoint that lies can raise a limit on spending by no more than this. */
const MAX_FACTOR = 16
const CODE_BYTES = 100

const byte = (value: number) => value.toString(16).padStart(2, '0')
/** Stores the init code `RETURN(0, bytes)` in memory, and runs CREATE on it. */
const create = (bytes: number) => `6460${byte(bytes)}6000f36000526005601b6000f050`
/** SLOAD(1), SSTORE(0, 1), and two contracts. */
const OPERATIONS = ['60015450', '6001600055', create(0), create(CODE_BYTES)]
/** Init code that reads GAS before and after each operation, and returns the four differences. */
const PROBE: Hex = `0x${OPERATIONS.map((code, n) => `5a${code}5a900360${byte(32 * (n + 1))}52`).join('')}60806020f3`
/** Five million. Above 2^24, EIP-8037 pays for state from a reservoir that GAS does not show. */
const PROBE_GAS = '0x4c4b40'

/** @returns the schedule, or why the endpoint does not tell it */
async function probe(client: Caller): Promise<GasSchedule | string> {
  let answer: unknown
  try {
    answer = await client.request({ method: 'eth_call', params: [{ data: PROBE, gas: PROBE_GAS }, 'latest'] })
  } catch (error) {
    const failure = explainFailure(error)
    if (failure instanceof NexusError && failure.code === 'chain-unavailable') throw failure
    return wordsOf(error)
  }
  if (!isHex(answer) || size(answer) !== 32 * OPERATIONS.length) return 'its answer has the wrong length'
  const word = (n: number) => Number(slice(answer, 32 * n, 32 * (n + 1)))
  const codeByte = Math.round((word(3) - word(2)) / CODE_BYTES)
  return { coldRead: word(0), newSlot: word(1), newContract: word(2), codeByte }
}

/** Takes one `eth_call`, and no key. @throws NexusError retryable */
export async function readGasSchedule(client: Caller): Promise<GasSchedule> {
  const schedule = await probe(client)
  if (typeof schedule !== 'string') return schedule
  throw tryAgainError(
    'chain-refused',
    `the endpoint does not run the call that measures the chain's gas costs: ${schedule}. Use an endpoint that takes eth_call without "to"`,
  )
}

/** The steepest rise since Prague among these operations. Work that fitted a limit there fits this multiple of it. */
export function getGasFactor(
  schedule: GasSchedule,
  operations: readonly (keyof GasSchedule)[] = ['coldRead', 'newSlot', 'newContract', 'codeByte'],
): number {
  const rise = Math.max(1, ...operations.map(name => schedule[name] / PRAGUE[name]))
  return Math.min(MAX_FACTOR, Math.round(rise * 100) / 100)
}

/** @throws NexusError retryable */
export const readGasFactor = async (client: Caller): Promise<number> => getGasFactor(await readGasSchedule(client))

export const scaleGas = (gas: bigint, factor: number): bigint => (gas * BigInt(Math.round(factor * 100))) / 100n

export type GasScale = ReturnType<typeof createGasScale>

/** Scales the limits of a process that may live through a fork. They stay as written until the first `measure`. */
export function createGasScale(client: Caller) {
  let factor = 1
  return {
    apply: (gas: number): number => Math.round(gas * factor),
    /**
     * An endpoint that refuses the measurement leaves the limits as they are, so that the work within them goes on.
     * @returns whether the limits have changed
     * @throws NexusError `chain-unavailable`, retryable
     */
    async measure(): Promise<boolean> {
      const schedule = await probe(client)
      const before = factor
      if (typeof schedule !== 'string') factor = getGasFactor(schedule)
      return factor !== before
    },
  }
}
