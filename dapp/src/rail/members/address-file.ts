/** An address book as the CSV file that Safe imports and exports: `address,name,chainId`. */
import { csvLines } from '@nexus/kit/csv'
import { printable } from '@nexus/kit/printable'
import { getAddress } from 'viem'

export const MAX_NAME_LENGTH = 60

/** One line that cannot reorder the text around it. */
export const tidyName = (name: string): string => printable(name.replace(/\s+/g, ' ').trim().slice(0, MAX_NAME_LENGTH))

export const toAddressFile = (names: Readonly<Record<string, string>>, chainId: number): string =>
  csvLines([
    ['address', 'name', 'chainId'],
    ...Object.entries(names).map(([address, name]) => [getAddress(address), name, `${chainId}`]),
  ])
