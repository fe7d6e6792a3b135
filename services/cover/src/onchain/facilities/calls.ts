import type { PlannedCall } from '@nexus/actions/planned-call'
import type { facilitiesAbi } from '@nexus/chain/abi/Facilities'
import type { Manifest } from '@nexus/chain/manifest'
import type { Address, ContractFunctionArgs, ContractFunctionName } from 'viem'
import { facilitiesContract } from './read.ts'

type Abi = typeof facilitiesAbi

export const facilityCall = <Name extends ContractFunctionName<Abi, 'nonpayable'>>(
  manifest: Manifest,
  label: string,
  functionName: Name,
  args: ContractFunctionArgs<Abi, 'nonpayable', Name> & readonly unknown[],
): PlannedCall => ({ ...facilitiesContract(manifest), label, functionName, args })

export const nameNextCall = (manifest: Manifest, facility: Address, next: Address): PlannedCall =>
  facilityCall(manifest, 'name the next facility', 'nameNext', [facility, next])

export const orderCall = (manifest: Manifest, facility: Address, isStanding: boolean): PlannedCall =>
  facilityCall(manifest, `${isStanding ? 'give' : 'withdraw'} the standing order`, 'setOrder', [facility, isStanding])
