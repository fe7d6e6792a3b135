import type { Abi } from 'viem'

type Picked<Items extends Abi, Name> = Extract<Items[number], { type: 'event'; name: Name }>

/** A few events of an ABI, so that one request reads them all and no others. */
export const pickEvents = <const Items extends Abi, const Name extends string>(abi: Items, names: readonly Name[]) =>
  abi.filter((item): item is Picked<Items, Name> => item.type === 'event' && names.some(name => name === item.name))
