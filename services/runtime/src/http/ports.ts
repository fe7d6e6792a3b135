import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { createServer } from 'node:net'

/**
 * Below what systems hand out for outgoing connections (Linux from 32768, others from 49152): a service that restarts where
 * it was must not find a connection of somebody else's in its place.
 */
const FIRST = 20_000
const LAST = 32_767

/** `count` different ports that were free a moment ago, each reserved. @throws what `listen` throws when hardly any is free */
export async function freePorts(count: number, host = '127.0.0.1'): Promise<number[]> {
  const ports: number[] = []
  for (let failures = 0; ports.length < count;) {
    const port = FIRST + Math.floor(Math.random() * (LAST - FIRST + 1))
    try {
      await reserve(port)
      await listenOnce(port, host)
      ports.push(port)
    } catch (error) {
      if (++failures > 1_000) throw error
    }
  }
  return ports
}

/**
 * Keeps `freePorts` in all processes from giving out this port until this process ends, also while its service is down. It binds the UDP
 * port of the same number, which leaves the TCP port free. @throws what `bind` throws if the port is reserved already
 */
export async function reserve(port: number): Promise<void> {
  const socket = createSocket('udp4').unref()
  try {
    await once(socket.bind(port, '127.0.0.1'), 'listening')
  } catch (error) {
    socket.close()
    throw error
  }
}

/** Whether nobody listens there now. */
export const isFree = (port: number, host = '127.0.0.1'): Promise<boolean> =>
  listenOnce(port, host).then(
    () => true,
    () => false,
  )

async function listenOnce(port: number, host: string): Promise<void> {
  const server = createServer()
  await once(server.listen(port, host), 'listening')
  await new Promise(resolve => server.close(resolve))
}
