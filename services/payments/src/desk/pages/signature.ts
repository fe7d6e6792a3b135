/** Asks for signatures of an officer's own wallet. data/wallet.js is the browser's half. */
import { html } from '@nexus/kit/markup'
import { type Address, getTypesForEIP712Domain, type TypedDataDomain, toHex } from 'viem'
import { bigintJson } from '../../store/batches.ts'
import { button, type Forms, hidden } from '../forms.ts'
import { actions, type Content, folded, link } from '../parts.ts'
import type { Download, Visit } from '../routes.ts'

interface SignatureOptions {
  /** Gets the field `signatures`. */
  action: string
  /** The route that answers with `typedDataRequests`. */
  requests: string
  label: string
  /** In place of the form for a pasted signature. */
  elsewhere?: Content | undefined
  /** Makes further fields. It is called for each form, because a field's ID must be unique on the page. */
  fields?: () => Content
}

export const signatureForm = (
  forms: Forms,
  { action, requests, label, elsewhere, fields = () => '' }: SignatureOptions,
): Content => [
  forms.form(
    action,
    hidden('signatures', ''),
    fields(),
    actions(html`<button type="button" class="main" data-requests="${requests}">${label}</button>`),
    html`<p role="status"></p>`,
  ),
  folded(
    'With a Safe or another device',
    elsewhere ??
      forms.form(
        action,
        html`<p>Sign ${link(`${requests}?file`, 'the message')} as typed data (EIP-712).</p>`,
        forms.field('signatures', 'Signature'),
        fields(),
        actions(button('Add the signature')),
      ),
  ),
  html`<script type="module" src="/wallet.js"></script>`,
]

interface Signing {
  /** Of the file. */
  name: string
  signer: Address
  chainId: number
  messages: readonly { domain?: TypedDataDomain | undefined; types: object; primaryType: string; message: object }[]
}

/** Messages as requests to a wallet; with `?file`, as a file for another device. */
export function typedDataRequests({ query }: Visit, { name, signer, chainId, messages }: Signing): Download {
  const typed = messages.map(one => ({
    ...one,
    types: { EIP712Domain: getTypesForEIP712Domain({ domain: one.domain }), ...one.types },
  }))
  if (query.has('file')) return { name, body: bigintJson(typed.length === 1 ? typed[0] : typed) }
  const requests = typed.map(one => ({ method: 'eth_signTypedData_v4', params: [signer, bigintJson(one)] }))
  return { name, body: bigintJson({ signer, chainId: toHex(chainId), requests }) }
}

export const readSignatures = ({ sent }: Visit): string[] =>
  sent.fields.get('signatures')?.match(/0x[0-9a-fA-F]*/g) ?? []
