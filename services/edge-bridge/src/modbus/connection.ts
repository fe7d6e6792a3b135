import { once } from 'node:events'
import { connect } from 'node:net'
import { tryAgainError } from '@nexus/kit/errors'
import { ModbusTCPClient, UserRequestError } from 'jsmodbus'
import type { ModbusAddress } from './config.ts'

/**
 * Works with a device over a connection of its own, so that a late answer to an earlier question can't be taken for a new one.
 * @param signal closes the connection at once, and its reason is thrown
 * @throws NexusError `modbus-unreachable`, and what `work` throws
 */
export async function withModbus<T>(
  { host, port, unit, timeoutMs }: ModbusAddress,
  work: (client: ModbusTCPClient) => Promise<T>,
  signal?: AbortSignal,
): Promise<T> {
  const socket = connect({ host, port })
  const client = new ModbusTCPClient(socket, unit, timeoutMs)
  socket.on('error', () => {}) // `once` and the client tell it
  const interrupted = Promise.withResolvers<never>()
  signal?.addEventListener('abort', () => interrupted.reject(signal.reason))
  const run = async () => {
    await once(socket, 'connect', { signal: AbortSignal.timeout(timeoutMs) }).catch(cause => {
      throw tryAgainError('modbus-unreachable', `${host}:${port} does not answer`, { host, port }, cause)
    })
    return work(client)
  }
  try {
    return await Promise.race([run(), interrupted.promise])
  } finally {
    socket.destroy()
  }
}

/** The device has answered, and refuses this one request: others can work. */
export const isModbusRefusal = (error: unknown): boolean =>
  error instanceof UserRequestError && error.err === 'ModbusException'

const EXCEPTIONS: Readonly<Record<number, string>> = {
  4: 'it reports a failure of its own: check the device',
  5: 'it is busy',
  6: 'it is busy',
  10: 'the converter has no path to it: check "unit" and the settings of the converter',
  11: 'it does not answer the converter: check its power, its cable and "unit"',
}
/** Illegal function, address and value. */
const WRONG_REQUEST = [1, 2, 3]

/** @param asked such as `holding register 3` */
export function explainRefusal(error: unknown, asked: string): string {
  const code = error instanceof UserRequestError ? Number(error.response?.body?.code) : Number.NaN
  if (WRONG_REQUEST.includes(code)) return `it has no ${asked}: correct the configuration`
  return `${EXCEPTIONS[code] ?? `it refuses to read ${asked}`} (exception ${code})`
}
