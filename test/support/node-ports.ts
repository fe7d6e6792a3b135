import { portOffsets } from '@nexus/deploy/apply/addresses'
import { freePorts, isFree, reserve } from '@nexus/runtime/http/ports'

/** Reserves the ports of a node with so many operators. @returns that of its status page */
export async function reserveNodePorts(operators = 5): Promise<number> {
  const { site, keeper, relayers, observatories, payments, desk, gasPayer, members } = portOffsets
  const offsets = [
    site,
    keeper,
    payments,
    desk,
    gasPayer,
    ...[...Array(operators).keys()].flatMap(n => [relayers + n, observatories + n, members + n]),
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
