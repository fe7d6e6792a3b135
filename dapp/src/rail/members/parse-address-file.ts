/** Reads an address book's CSV file. It needs the CSV reader, so the page loads it when a file is chosen. */
import { plainName } from '@nexus/kit/tables/dialect'
import { dialectOf } from '@nexus/kit/tables/header'
import { readRecords } from '@nexus/kit/tables/records'
import { isAddress } from 'viem'
import { hasWrongChecksum } from '../../ui/checksum.ts'
import { tidyName } from './address-file.ts'

export interface AddressFile {
  /** By address, in lower case. */
  names: Record<string, string>
  /** Rows of other chains are left out. A row without a chain is of any. */
  otherChainCount: number
  /** The lines with a mistyped address, or without a name. */
  badLines: number[]
}

/** Null if it has no columns `address` and `name`. @throws Refusal for a line that is no CSV */
export function parseAddressFile(text: string, chainId: number): AddressFile | null {
  const dialect = dialectOf(text, names => names.includes('address') && names.includes('name'))
  if (!dialect) return null
  const file: AddressFile = { names: {}, otherChainCount: 0, badLines: [] }
  let header: string[] | undefined
  readRecords(text, dialect, (fields, line) => {
    if (!header) {
      header = fields.map(plainName)
      return
    }
    const columns = header
    const [address = '', name = '', chain] = ['address', 'name', 'chainid'].map(one =>
      fields[columns.indexOf(one)]?.trim(),
    )
    if (chain && chain !== `${chainId}`) file.otherChainCount++
    else if (!isAddress(address, { strict: false }) || hasWrongChecksum(address) || name === '')
      file.badLines.push(line)
    else file.names[address.toLowerCase()] = tidyName(name.replace(/^'(?=[=+\-@])/, '')) // as the export guards formulas
  })
  return file
}
