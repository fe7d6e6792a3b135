import { once } from 'node:events'
import { createServer } from 'node:net'
import { ModbusTCPServer } from 'jsmodbus'
import type { Sample } from './site.ts'

/**
 * Shows the newest sample in input registers: 0 and 1 the tips of the rain gauge so far (0.2 mm each), 2 the temperature in 0.1 °C,
 * 3 the battery in 0.01 V, 4 the water level in mm.
 */
export async function openRegisters(host: string, port: number) {
  const server = createServer()
  const input = Buffer.alloc(10)
  new ModbusTCPServer(server, { input })
  await once(server.listen(port, host), 'listening')
  let tips = 0
  return {
    show({ rain, temperature, battery, level }: Sample): void {
      tips += Math.round(Number(rain ?? 0) * 5)
      input.writeUInt32BE(rain === null ? 2 ** 32 - 1 : tips, 0)
      input.writeInt16BE(Math.round(Number(temperature) * 10), 4)
      input.writeInt16BE(Math.round(Number(battery) * 100), 6)
      input.writeUInt16BE(Math.round(Number(level) * 1_000), 8)
    },
    stop: () => void server.close(),
  }
}
