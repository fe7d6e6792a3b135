import { type CredentialView, fieldName, listCredentials, listIssuers } from '@nexus/governance/credentials'
import { formatUtcSeconds } from '@nexus/kit/time'
import { optional } from '../shared/fields.ts'
import { type Row, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { parseAddress } from '../shared/suite.ts'
import { ADDRESS } from './options.ts'

export const show = query({
  description: 'List the issuers and all credentials, or the credentials of one account',
  example: ADDRESS,
  args: { holder: optional('holder', 'Account whose credentials to list', parseAddress) },
  read: ({ holder }, network) =>
    Promise.all([listIssuers(network), listCredentials(network, holder ? { holder: [holder] } : {})]),
  json: ([issuers, credentials]) => ({
    issuers: issuers.map(one => ({ ...one, field: fieldName(one.field) })),
    credentials: credentials.map(one => ({ ...one, id: `${one.id}`, field: fieldName(one.field) })),
  }),
  text([issuers, credentials], { holder }) {
    const held = credentials.length > 0 ? rows('Credentials', credentials.map(credentialRow)) : 'No credentials found.'
    if (holder) return held
    const issuerRows = issuers.map(({ field, issuer }): Row => [fieldName(field), issuer])
    return `${issuerRows.length > 0 ? rows('Issuers', issuerRows) : 'No issuers found.'}\n${held}`
  },
})

function credentialRow({ id, holder, field, level, issuer, expiresAt, state }: CredentialView): Row {
  const standing = state === 'valid' ? `valid until ${formatUtcSeconds(expiresAt)}` : state
  return [`${id}`, `${holder}: ${fieldName(field)}, level ${level}, ${standing}; issued by ${issuer}`]
}
