import type { Credential } from '@nexus/governance/identity/credential'
import {
  type CredentialCheck,
  checkCredential,
  toIssueArguments,
  verdictTexts,
} from '@nexus/governance/identity/verify'
import { inputError, verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import { type Row, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { transaction } from '../shared/transaction.ts'
import { credentialArgument, readCredential } from './files.ts'

type Checked = Credential & CredentialCheck

export async function readChecked(network: CommandNetwork, source: string): Promise<Checked> {
  const credential = await readCredential(source)
  return { ...credential, ...(await withChainErrors(() => checkCredential(network, credential))) }
}

const claimRows = ({ claims, hash }: Credential): Row[] => [
  ['holder', claims.holderDid.endsWith(claims.holder) ? claims.holderDid : `${claims.holderDid} (${claims.holder})`],
  ['field', `${claims.field}, level ${claims.level}`],
  ['period', `${formatUtcSeconds(claims.validFrom)} to ${formatUtcSeconds(claims.validUntil)}`],
  ['issuer', `${claims.issuer}, signing as ${claims.issuerDid}`],
  ['hash', hash],
]

export const checkedJson = ({ verdict, id, hash, claims }: Checked) => ({
  verdict,
  id: id?.toString() ?? null,
  hash,
  ...claims,
})

export const checkedText = (checked: Checked): string =>
  rows(checked.id === null ? 'Unconfirmed credential' : `Credential ${checked.id}`, [
    ['verdict', `${checked.verdict}. ${verdictTexts[checked.verdict]}`],
    ...claimRows(checked),
  ])

export const refuseCredential = ({ verdict }: CredentialCheck) =>
  verificationError('invalid-credential', `the credential is not valid. ${verdictTexts[verdict]}`, { verdict })

export const verify = query({
  description: "Check a credential's signature, its issuer and its status on chain. Exits with 3 unless it is valid.",
  example: 'credential.json',
  args: credentialArgument,
  read: ({ source }, network) => readChecked(network, source),
  json: checkedJson,
  text: checkedText,
  verify(checked) {
    if (checked.verdict !== 'valid') throw refuseCredential(checked)
  },
})

export const record = transaction({
  description: 'Record a credential that you signed with another program. Only the issuer that it names can do this.',
  example: 'credential.json',
  args: credentialArgument,
  async plan({ source }, { network, account }) {
    const checked = await readChecked(network, source)
    const { verdict, claims, hash } = checked
    const effects = { hash, ...claims }
    if (verdict === 'valid') return { calls: [], effects, text: checkedText(checked) }
    if (verdict !== 'not-recorded') throw refuseCredential(checked)
    if (claims.issuer !== account.address)
      throw inputError('not-issuer', `the credential names ${claims.issuer} as its issuer: sign with that account`)
    return {
      title: 'Record a credential',
      calls: [{ contract: 'CompetenceCredentials', function: 'issue', args: toIssueArguments(checked) }],
      effects,
      rows: claimRows(checked),
    }
  },
})
