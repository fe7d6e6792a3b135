import { type CredentialView, fieldName, listCredentials, listIssuers } from '@nexus/governance/credentials'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type LookOptions, look } from '../shared/look.ts'
import { emit, type Row, rows } from '../shared/output.ts'
import { parseAddress } from '../shared/suite.ts'

export async function show(holder: string | undefined, options: LookOptions): Promise<void> {
  const filter = holder === undefined ? {} : { holder: [parseAddress(holder)] }
  const [issuers, credentials] = await look(options, network =>
    Promise.all([listIssuers(network), listCredentials(network, filter)]),
  )
  const document = {
    issuers: issuers.map(one => ({ ...one, field: fieldName(one.field) })),
    credentials: credentials.map(one => ({ ...one, id: `${one.id}`, field: fieldName(one.field) })),
  }
  emit(options.json === true, document, () => {
    const issuerRows = document.issuers.map(({ field, issuer }): Row => [field, issuer])
    const held = credentials.length > 0 ? rows('Credentials', credentials.map(rowOf)) : 'No credentials found.'
    if (holder !== undefined) return held
    return `${issuerRows.length > 0 ? rows('Issuers', issuerRows) : 'No issuers found.'}\n${held}`
  })
}

function rowOf({ id, holder, field, level, issuer, expiresAt, state }: CredentialView): Row {
  const standing = state === 'valid' ? `valid until ${formatUtcSeconds(expiresAt)}` : state
  return [`${id}`, `${holder}: ${fieldName(field)}, level ${level}, ${standing}; issued by ${issuer}`]
}
