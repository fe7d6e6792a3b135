import { competenceCredentialsAbi } from '@nexus/chain/abi/CompetenceCredentials'
import { deviceRegistryAbi } from '@nexus/chain/abi/DeviceRegistry'
import type { Manifest } from '@nexus/chain/manifest'
import { checkTypedData } from '@nexus/evidence/stations/check'
import { METRICS } from '@nexus/evidence/stations/signed/reading'
import type { Hex } from '@nexus/kit/canonical'
import { keccak256, stringToBytes, zeroHash } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { accounts } from '../../../../practice/src/local/accounts.ts'
import type { LocalRpc } from '../../../../practice/src/local/rpc.ts'
import { DAY } from '../../../../practice/src/local/scenario.ts'

const [, checker] = accounts.depositors
const { sponsor: witness, governor } = accounts

/** Two people get the credential that tests of gauges need. */
export async function qualify({ send }: LocalRpc, manifest: Manifest, now: number): Promise<void> {
  if (!manifest.rails) throw new Error('the manifest has no credentials')
  const credentials = { address: manifest.rails.competence, abi: competenceCredentialsAbi }
  const field = keccak256(stringToBytes('instruments'))
  const mayIssue = (allowed: boolean) =>
    send(governor, { ...credentials, functionName: 'setIssuer', args: [governor.address, field, allowed] })
  await mayIssue(true)
  for (const { address } of [checker, witness])
    await send(governor, { ...credentials, functionName: 'issue', args: [address, field, 1, now + 90 * DAY, zeroHash] })
  await mayIssue(false)
}

/** They hold a gauge into 1 m of water, and record what it measured, in centimetres. */
export async function testGauge(
  { send }: LocalRpc,
  { chainId, devices }: Manifest,
  { site, measured, testedAt }: { site: Hex; measured: bigint; testedAt: number },
): Promise<void> {
  if (!devices) throw new Error('the manifest has no register of stations')
  const check = {
    ...{ site, metric: METRICS.level.code, checker: checker.address, testedAt },
    ...{ expected: 100n, measured, tolerance: 2n, details: keccak256(stringToBytes('mud in the pipe')) },
  }
  const signature = await privateKeyToAccount(witness.privateKey).signTypedData(checkTypedData(chainId, devices, check))
  const args = [check, witness.address, signature]
  await send(checker, { address: devices, abi: deviceRegistryAbi, functionName: 'recordCheck', args })
}
