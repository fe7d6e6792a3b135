import { competenceCredentialsAbi } from '@nexus/chain/abi/CompetenceCredentials'
import { componentRegistryAbi } from '@nexus/chain/abi/ComponentRegistry'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import type { Hex } from '@nexus/kit/canonical'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import {
  concat,
  encodeAbiParameters,
  keccak256,
  numberToHex,
  parseAbiParameters,
  stringToHex,
  toFunctionSelector,
  zeroHash,
} from 'viem'
import { DAY, NOISE, sendRaw, type World, why } from './world.ts'

const version = (major: number, minor: number, patch: number) => major * 2 ** 32 + minor * 2 ** 16 + patch
const MODEL = 2
const PACK = 0
export const HYDROLOGY = keccak256(stringToHex('hydrology'))
export const SEISMOLOGY = keccak256(stringToHex('seismology'))

const { governor } = accounts
const [ana, ben, carla, dana] = accounts.holders

/** Components of every standing: certified, suspended, answered, delisted, listed again, withdrawn, and noise. */
export async function certify(
  { rpc, manifest, clock }: World,
  { formulaId, feedId, termsHash }: Record<'formulaId' | 'feedId' | 'termsHash', Hex>,
): Promise<{ model: Hex }> {
  const { client, send } = rpc
  const registry = { address: manifest.registries?.component as Hex, abi: componentRegistryAbi } as const
  const store = { address: manifest.termsStore, abi: termsStoreAbi } as const
  const act = (from: Account, functionName: string, ...args: unknown[]) =>
    send(from, { ...registry, functionName, args })
  const idOf = async (kind: number, publisher: Account, name: string, of: number) => {
    const lineage = await client.readContract({
      ...registry,
      functionName: 'lineageIdOf',
      args: [kind, publisher.address, name],
    })
    return client.readContract({ ...registry, functionName: 'componentIdOf', args: [lineage, of] })
  }
  const release = (name: string, of: number, contentHash: Hex) => ({
    ...{ name, version: of, contentHash, sbomHash: why(`what ${name} is made of`), uri: `ipfs://${name}` },
  })
  const propose = async (kind: number, publisher: Account, name: string, of: number, contentHash: Hex) => {
    await act(publisher, 'propose', kind, release(name, of, contentHash))
    return idOf(kind, publisher, name, of)
  }
  const certified = async (id: Hex, level: number, eql: number) =>
    act(governor, 'certify', id, level, eql, (await clock.nowSeconds()) + 700 * DAY, why('tested'))

  const codeHash = why('the code of a model')
  const specification = stringToHex(
    `{"datasetVersion":"2011","decimals":2,"model":"rain","modelCodeHash":"${codeHash}","modelVersion":"1.0.0"}`,
  )
  await send(dana, { ...store, functionName: 'publishFeed', args: [specification] })
  const model = await propose(MODEL, dana, 'rain', version(1, 0, 0), codeHash)
  await act(dana, 'nameMaintainer', model, ben.address)
  await certified(model, 3, 3)
  await act(ana, 'linkFeed', specification)
  await act(governor, 'suspendUrgently', model, why('it may be wrong'))
  await act(governor, 'confirm', model, why('it is'))
  await act(ben, 'answer', model, why('it was, and is not any more'))
  await act(governor, 'dismiss', model, why('put right'))
  await propose(MODEL, dana, 'rain', version(1, 2, 3), why('its next code'))

  const pack = await propose(PACK, carla, 'maize', version(0, 1, 0), why('a pack'))
  await certified(pack, 4, 2)
  await act(carla, 'nameMaintainer', pack, ana.address)
  await act(carla, 'nameMaintainer', pack, '0x0000000000000000000000000000000000000000')
  await act(governor, 'openCase', pack, why('nobody answers'))
  await act(carla, 'withdraw', await propose(PACK, carla, 'millet', version(1, 0, 0), why('another pack')))

  const key = await client.readContract({ ...registry, functionName: 'templateKey', args: [formulaId, feedId] })
  await act(carla, 'proposeTemplate', formulaId, feedId, release('ramp', version(1, 0, 0), key))
  const template = await idOf(5, carla, 'ramp', version(1, 0, 0))
  await certified(template, 2, 4)
  await act(governor, 'openCase', template, why('it pays too little'))
  await act(carla, 'answer', template, why('it pays what it says'))
  await act(governor, 'suspend', template, why('it says too little'))
  await act(governor, 'delist', template, why('and that is that'))
  await send(dana, { ...store, functionName: 'enforceTerms', args: [termsHash] })
  await certified(template, 1, 1)

  const noise = encodeAbiParameters(parseAbiParameters('uint8 kind, (bytes,uint48,bytes32,bytes32,bytes) release'), [
    PACK,
    [NOISE, version(65535, 65535, 65535), why('noise'), zeroHash, concat([NOISE, numberToHex(0, { size: 4_000 })])],
  ])
  const selector = toFunctionSelector('function propose(uint8,(string,uint48,bytes32,bytes32,string))')
  await sendRaw(rpc, dana, registry.address, concat([selector, noise]))
  return { model }
}

/** Credentials in force, revoked, and an issuer who lost the right. */
export async function credit({ rpc, manifest, clock }: World): Promise<void> {
  const competence = { address: manifest.rails?.competence as Hex, abi: competenceCredentialsAbi } as const
  const act = (from: Account, functionName: string, ...args: unknown[]) =>
    rpc.send(from, { ...competence, functionName, args })
  const expiresAt = (await clock.nowSeconds()) + 900 * DAY
  await act(governor, 'setIssuer', dana.address, HYDROLOGY, true)
  await act(governor, 'setIssuer', dana.address, SEISMOLOGY, true)
  await act(dana, 'issue', ana.address, HYDROLOGY, 3, expiresAt, why('a thesis'))
  await act(dana, 'issue', ben.address, HYDROLOGY, 5, expiresAt, why('forty years'))
  await act(dana, 'issue', ben.address, SEISMOLOGY, 1, expiresAt, why('a course'))
  await act(ben, 'revoke', 2n, why('of no use to me'))
  await act(governor, 'revokeFor', 3n, why('the course was none'))
  await act(governor, 'setIssuer', dana.address, SEISMOLOGY, false)
}
