import { portOffsets } from '@nexus/deploy/apply/addresses'
import { freePorts, isFree, reserve } from '@nexus/runtime/ports'

/** Reserves the ports of a node with up to five operators. @returns that of its status page */
export async function reserveNodePorts(): Promise<number> {
  const { site, keeper, relayers, observatories, payments, members } = portOffsets
  const offsets = [
    site,
    keeper,
    payments,
    ...[0, 1, 2, 3, 4].flatMap(n => [relayers + n, observatories + n, members + n]),
  ]
  const take = (port: number) =>
    reserve(port).then(
      () => isFree(port),
      () => false,
    )
  for (;;) {
    const [port = 0] = await freePorts(1)
    if ((await Promise.all(offsets.map(offset => take(port + offset)))).every(Boolean)) return port
  }
}
