import { type CredentialView, fieldName, listCredentials, listIssuers } from '@nexus/governance/credentials'
import { formatUtcSeconds } from '@nexus/kit/time'
import { optional } from '../shared/fields.ts'
import { type Row, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { ADDRESS, parseHolder } from './options.ts'
import { checkedJson, checkedText, readChecked } from './verify.ts'

export const show = query({
  description: "List the issuers and all credentials, or those of one holder; or show a credential's file",
  example: ADDRESS,
  args: { subject: optional('holder|file', "An address or DID, or a credential's file") },
  async read({ subject }, network): Promise<{ document: object; text: string }> {
    if (subject && !/^(0x\w*|did:.*)$/.test(subject)) {
      const checked = await readChecked(network, subject)
      return { document: checkedJson(checked), text: checkedText(checked) }
    }
    const filter = subject ? { holder: [parseHolder(subject, network.manifest.chainId)] } : {}
    const [issuers, credentials] = await Promise.all([listIssuers(network), listCredentials(network, filter)])
    const document = {
      issuers: issuers.map(one => ({ ...one, field: fieldName(one.field) })),
      credentials: credentials.map(one => ({ ...one, id: `${one.id}`, field: fieldName(one.field) })),
    }
    const held = credentials.length > 0 ? rows('Credentials', credentials.map(credentialRow)) : 'No credentials found.'
    if (subject) return { document, text: held }
    const issuerRows = issuers.map(({ field, issuer }): Row => [fieldName(field), issuer])
    return { document, text: `${issuerRows.length > 0 ? rows('Issuers', issuerRows) : 'No issuers found.'}\n${held}` }
  },
  json: ({ document }) => document,
  text: ({ text }) => text,
})

function credentialRow({ id, holder, field, level, issuer, expiresAt, state }: CredentialView): Row {
  const standing = state === 'valid' ? `valid until ${formatUtcSeconds(expiresAt)}` : state
  return [`${id}`, `${holder}: ${fieldName(field)}, level ${level}, ${standing}; issued by ${issuer}`]
}
