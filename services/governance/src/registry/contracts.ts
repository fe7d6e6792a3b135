import type { Manifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import type { Address } from 'viem'

/** @throws NexusError `no-registries`, `no-register` */
export function registryAt({ registries }: Manifest, name: 'nip' | 'component' | 'charter'): Address {
  if (!registries) throw inputError('no-registries', 'this chain has no registries: the manifest does not list any')
  const address = registries[name]
  if (address) return address
  const what = name === 'nip' ? 'improvement proposals (NIPs)' : 'charters'
  const instead = name === 'nip' ? '`nexus nip submit`, `comment` and `ratify`' : '`nexus rail charter`'
  throw inputError(
    'no-register',
    `this chain has no register of ${what}: only networks of earlier versions have one. Use ${instead}`,
    {
      name,
    },
  )
}
