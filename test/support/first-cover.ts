import { readFileSync } from 'node:fs'
import { accounts } from '@nexus/practice/local/accounts'
import { seconds } from '@nexus/practice/local/scenario'
import { getAddress } from 'viem'
import type { readerOf } from './deploy-page.ts'
import type { PlainNode } from './plain-node.ts'

/** The day on which the hand steps begin. */
export const TODAY = seconds('2027-03-01')

type Reader = ReturnType<typeof readerOf>

const ether = '0x8ac7230489e80000'
const addressIn = (reader: Reader, file: string, key: 'address' | 'operator'): `0x${string}` => {
  const address = JSON.parse(readFileSync(reader.file(file), 'utf8'))[key]
  return getAddress(address.startsWith('0x') ? address : `0x${address}`)
}

const idIn = (printed: string, what: string): string =>
  new RegExp(`^${what}: (0x[0-9a-f]{64})$`, 'm').exec(printed)?.[1] ?? `no ${what} in ${printed}`

/** Sections 1 and 2 of hand-steps.ts. @returns the account that deployed */
export async function deployContracts(node: PlainNode, reader: Reader): Promise<`0x${string}`> {
  await reader.follow('1. An account')
  const deployer = addressIn(reader, 'deployer/keystore.json', 'address')
  await node.request('anvil_setBalance', deployer, ether)
  await reader.write('2. The contracts', 'json', 'parameters.json')
  await reader.follow('2. The contracts')
  const [holder] = accounts.holders
  Object.assign(reader.names, { ASSET: reader.manifest().assets['nxUSD'], HOLDER: holder.address, DEPLOYER: deployer })
  return deployer
}

/** Section 4. */
export async function sellFirstCover(node: PlainNode, reader: Reader): Promise<void> {
  await reader.write('4. The cover', 'json', 'terms.json')
  await reader.write('4. The cover', 'json', 'pool.json', 1)
  const [opened = ''] = await reader.follow('4. The cover', 0, 1)
  reader.names['POOL'] = idIn(opened, 'pool')
  await reader.follow('4. The cover', 1, 2)
  await node.moveTo(TODAY + 12 * 3_600)
  const [bought = ''] = await reader.follow('4. The cover', 2)
  reader.names['COVER'] = idIn(bought, 'cover')
}

/** Section 3, up to the observatory. */
export async function appointOperators(node: PlainNode, reader: Reader): Promise<void> {
  await reader.write('3. The operators', 'csv', 'rain.csv')
  await reader.follow('3. The operators', 0, 2)
  for (const n of [1, 2, 3, 4])
    await node.request('anvil_setBalance', addressIn(reader, `operator-${n}/operator.json`, 'operator'), ether)
}

/** The rest of section 3. */
export async function startServices(node: PlainNode, reader: Reader): Promise<void> {
  await reader.follow('3. The operators', 2, 3)
  await node.request('anvil_setBalance', addressIn(reader, 'keeper/keystore.json', 'address'), ether)
  await reader.follow('3. The operators', 3)
}
