import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { ModbusTCPServer } from 'jsmodbus'

/** A relay module with Modbus/TCP: a siren at coil 0, and a stop button at input 0 that nobody presses. */
export async function openRelayModule(host: string) {
  const server = createServer()
  const coils = Buffer.alloc(1)
  new ModbusTCPServer(server, { coils, discrete: Buffer.from([1]) })
  await once(server.listen(0, host), 'listening')
  return {
    port: (server.address() as AddressInfo).port, // it listens at a port
    isOn: () => coils[0] === 1,
    stop: () => void server.close(),
  }
}
