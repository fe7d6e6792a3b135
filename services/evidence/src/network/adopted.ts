/** The last good copy: what a service has checked and adopted. It serves while the host or the chain is away. */
import { existsSync } from 'node:fs'
import { manifestSchema } from '@nexus/chain/manifest'
import type { Hex } from '@nexus/kit/canonical'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { cardSchema } from '@nexus/runtime/network/card'
import { address, readConfig } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { adoptedFile } from './files.ts'
import type { FollowingConfig } from './follower.ts'
import { hasConsent } from './settings.ts'

/** A setting of `chain` that names contracts. */
export const contractsSchema = z.union([address, z.array(address), z.record(z.string(), address)])
export type Contracts = z.infer<typeof contractsSchema>

export const listAddresses = (value: Contracts | undefined): Hex[] =>
  typeof value === 'string' ? [value] : Object.values(value ?? {})

export const readSetting = (settings: object, name: string): Contracts | undefined =>
  contractsSchema.safeParse(Reflect.get(settings, name)).data

/** The addresses and URLs that only the operator's consent has let in. */
const consented = z.array(z.string())

const adoptedSchema = z.object({
  pins: z.string(),
  /** `configured` is what the configuration said then. */
  contracts: z.array(
    z.object({ setting: z.string(), value: contractsSchema, configured: z.array(address), consented }),
  ),
  /** Leavers stay, so that nobody can bring back an older card of theirs. */
  operators: z.array(z.object({ card: cardSchema, isMember: z.boolean(), consented })),
  /** The last manifest whose contracts the service accepted. One that a later release has kept is read anew. */
  manifest: manifestSchema.optional().catch(undefined),
})
export type Adopted = z.infer<typeof adoptedSchema>

/** The operator has the last word: a changed pin, an edited setting or a withdrawn consent undoes an adoption. */
export function keepValid({ chain, network }: FollowingConfig, adopted?: Adopted): Adopted {
  const pins = `${chain.chainId} ${chain.registry} ${network.accessManager}`
  if (adopted?.pins !== pins) return { pins, contracts: [], operators: [] }
  const isAllowed = (item: { consented: string[] }) => item.consented.every(one => hasConsent(network, one))
  return {
    ...adopted,
    contracts: adopted.contracts
      .filter(isAllowed)
      .filter(({ setting, configured }) => listAddresses(readSetting(chain, setting)).join() === configured.join()),
    operators: adopted.operators.filter(isAllowed),
  }
}

/** @throws NexusError `bad-config` */
export function readAdopted(config: FollowingConfig): Adopted {
  const file = adoptedFile(config.databaseFile)
  try {
    return keepValid(config, existsSync(file) ? readConfig(file, adoptedSchema) : undefined)
  } catch (cause) {
    const message = `${file} is damaged: restore it, or delete it to read the network's files anew`
    throw inputError('bad-config', message, { file }, cause)
  }
}

export const writeAdopted = ({ databaseFile }: FollowingConfig, adopted: Adopted): Promise<void> =>
  writeFileDurably(adoptedFile(databaseFile), Buffer.from(`${JSON.stringify(adopted, null, 2)}\n`))

export const withContracts = <Chain extends object>(chain: Chain, contracts: Adopted['contracts']): Chain => ({
  ...chain,
  ...Object.fromEntries(contracts.map(({ setting, value }) => [setting, value])),
})
