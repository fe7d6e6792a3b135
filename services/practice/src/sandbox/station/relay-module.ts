import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { ModbusTCPServer } from 'jsmodbus'

/** A relay module with Modbus/TCP: a siren at coil 0, and a stop button at input 0 that nobody presses. */
export async function openRelayModule(host: string, port = 0) {
  const sockets = new Set<Socket>()
  const server = createServer(socket => {
    sockets.add(socket)
    // A gateway that times out resets its connection.
    socket.on('error', () => socket.destroy()).once('close', () => sockets.delete(socket))
  })
  const coils = Buffer.alloc(1)
  new ModbusTCPServer(server, { coils, discrete: Buffer.from([1]) })
  await once(server.listen(port, host), 'listening')
  return {
    port: (server.address() as AddressInfo).port, // it listens at a port
    isOn: () => coils[0] === 1,
    stop() {
      server.close()
      for (const socket of sockets) socket.destroy()
    },
  }
}
