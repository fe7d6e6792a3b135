/** The figures of the first page. It names its two events here, because the whole ABIs would make that page heavier. */
import { listRailFactories } from '@nexus/chain/generations'
import { readEvents } from '@nexus/runtime/events/read'
import { zeroAddress } from 'viem'
import type { Suite } from '../chain/open.ts'

const input = <Name extends string, Type extends string>(name: Name, type: Type, indexed = false) =>
  ({ name, type, indexed }) as const

const railOpened = {
  type: 'event',
  name: 'RailOpened',
  inputs: [
    input('railId', 'uint256', true),
    input('governor', 'address', true),
    input('timelock', 'address', true),
    input('membership', 'address'),
    input('treasury', 'address'),
    input('votes', 'address'),
    input('charterHash', 'bytes32'),
    input('packs', 'bytes32[]'),
    input('name', 'string'),
    input('metadataURI', 'string'),
  ],
} as const

const transfer = {
  type: 'event',
  name: 'Transfer',
  inputs: [input('from', 'address', true), input('to', 'address', true), input('tokenId', 'uint256', true)],
} as const

/** Two requests. A member of two rails counts twice. */
export async function readRailFigures({ client, chain, manifest }: Suite): Promise<{ rails: number; members: number }> {
  const since = { fromBlock: chain.firstBlock, strict: true } as const
  const opened = manifest.rails
    ? await readEvents(client, { ...since, address: listRailFactories(manifest.rails), abi: [railOpened] })
    : []
  if (opened.length === 0) return { rails: 0, members: 0 }
  const address = opened.map(({ args }) => args.membership)
  const transfers = await readEvents(client, { ...since, address, abi: [transfer] })
  const members = transfers.reduce((count, { args }) => count + (args.from === zeroAddress ? 1 : -1), 0)
  return { rails: opened.length, members }
}
