/** Where each generation of contracts has its files and services. Left out, it is the newest. */
import { portOffsets } from '@nexus/deploy/apply/addresses'
import type { Address } from 'viem'
import { pick } from '../engine/troubles.ts'
import type { World } from './world.ts'

export const listGenerations = ({ ports }: World): number[] => ports.map((_, n) => n + 1)

export function locate({ network, ports }: World, generation = ports.length) {
  const [folder, suffix] = generation === 1 ? ['', ''] : [`generation-${generation}/`, `-g${generation}`]
  const port = pick(ports, generation - 1)
  const manifest = generation === ports.length ? 'manifest.json' : `generation-${generation}/manifest.json`
  return {
    folder,
    suffix,
    port,
    manifest,
    services: `node/${folder}`,
    bridge: `http://127.0.0.1:${port + portOffsets.payments}`,
    /** Begins a command that uses its book. */
    book: `NEXUS_HOME=${network.file(`.nexus/${folder}`)} NEXUS_MANIFEST=${manifest}`,
  }
}

export const findSeller = (world: World, generation?: number): Address =>
  world.network.addressIn(`${locate(world, generation).services}payments`)

/** The folder of the operator whom no source deceives. */
export function findHonest(world: World, generation?: number): string {
  const { services, suffix } = locate(world, generation)
  return `${services}operator-4${suffix}`
}

export function readOperators({ network, ports }: World): Record<string, unknown>[] {
  const file = network.read('network.json')
  return (file.generations?.[ports.length] ?? file).operators
}
