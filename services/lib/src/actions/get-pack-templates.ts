import { type CertifiedTemplates, readCertifiedTemplates } from '@nexus/cover/marketplace/catalogue'
import type { Client } from 'viem'
import { getCatalogue } from '../catalogue.ts'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireParameters } from '../usage.ts'

export type GetPackTemplatesParameters = NetworkParameters
export type GetPackTemplatesReturnType = CertifiedTemplates
export type GetPackTemplatesErrorCode = ChainErrorCode | 'usage'

/**
 * Lists the templates of all certified marketplace packs. It downloads each pack and checks its hash. Add a template's `design` to yours:
 * the price then has the author's share, and `openPool` pays it.
 * @throws NexusError with a `GetPackTemplatesErrorCode`
 * @example
 * const { templates } = await getPackTemplates(client, { manifest })
 * const free = templates.filter(({ authorPercent }) => authorPercent === 0)
 */
export async function getPackTemplates(
  client: Client,
  parameters: GetPackTemplatesParameters,
): Promise<GetPackTemplatesReturnType> {
  requireParameters(parameters, '{ manifest }')
  return readCertifiedTemplates(await connect(client, parameters.manifest), getCatalogue())
}
