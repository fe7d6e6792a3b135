/** The steps of a batch that need an officer's wallet. */

import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import { messageText } from '@nexus/kit/message'
import { encodeFunctionData, toHex } from 'viem'
import { say } from '../../payouts/duties/messages.ts'
import { listMessages, planOpening } from '../../payouts/messages.ts'
import type { OrderedRate } from '../../payouts/review/typed-rate.ts'
import { warnsOfReversals } from '../../payouts/runs/warnings.ts'
import { findOrderChanges, hasReplacedPayee, PAYEE_REPLACED } from '../../people/payees/changes.ts'
import { bigintJson, eachOrder, listPending, requireBatch } from '../../store/batches.ts'
import { importOf } from '../../store/ledger.ts'
import { pageMessage } from '../messages.ts'
import { type Content, link, note, quiet, when } from '../parts.ts'
import { type Download, readNumber, type Visit } from '../routes.ts'
import { changesTable } from './payee-changes.ts'
import { signatureForm, typedDataRequests } from './signature.ts'

const STEPS = {
  sign: { role: 'officer', label: 'Sign in your wallet', waits: 'An officer signs it first.' },
  approve: { role: 'approver', label: 'Approve in your wallet', waits: 'It is signed, and waits for an approver.' },
  open: { role: 'approver', label: 'Send from your wallet', waits: 'The approver has yet to send it to the chain.' },
} as const

function nextStep({ store, settings }: Visit, number: number): keyof typeof STEPS | null {
  const { signatures, signsOnce } = requireBatch(store, number)
  if (importOf(store, number).approvedAt === null) return signatures ? 'approve' : 'sign'
  const isRelayed = signsOnce && settings.payouts?.hasAccount
  return !isRelayed && listPending(store, 'sent').includes(number) ? 'open' : null
}

const rateField = ({ forms }: Visit, { currency, symbol }: OrderedRate): Content =>
  forms.field('rate', 'Rate', {
    hint: `${currency} for one ${symbol}. Nothing is there to compare the officer's rate with, so take yours from the provider.`,
  })

export function walletForm(visit: Visit, number: number, ordered: OrderedRate | null): Content {
  const step = nextStep(visit, number)
  if (step === null) return ''
  const { role, label, waits } = STEPS[step]
  const { forms, user } = visit
  if (user.role !== role) return quiet(waits)
  const path = `/payouts/${number}`
  const elsewhere =
    step === 'open'
      ? html`<p>Load ${link(`${path}/requests?file`, 'the next transaction')} into the Safe's Transaction Builder, until none is left.</p>`
      : undefined
  const changes = step === 'approve' ? findOrderChanges(visit.store, eachOrder(visit.store, number)) : []
  if (hasReplacedPayee(visit.store, changes)) return note(pageMessage(PAYEE_REPLACED))
  const hasReversals = step === 'approve' && warnsOfReversals(requireBatch(visit.store, number).leftOwed)
  const fields = () => [
    step === 'approve' && ordered?.mustBeTyped ? rateField(visit, ordered) : '',
    hasReversals ? forms.checkbox('reversed', messageText(say('reversed'))) : '',
  ]
  return [
    when(changes.length, () => [
      note(
        html`Your wallet also asks you to sign these changed payees. With a Safe, or to decline one, go to ${link('/payee-changes', 'the changed payees')} first.`,
      ),
      changesTable(visit, changes),
    ]),
    signatureForm(forms, { action: `${path}/${step}`, requests: `${path}/requests`, label, elsewhere, fields }),
  ]
}

/** The next step as requests to a wallet; with `?file`, as a file for another device. */
export function walletRequests(visit: Visit): Download {
  const { store, user, query } = visit
  const number = readNumber(visit.id)
  const step = nextStep(visit, number)
  if (step === null || STEPS[step].role !== user.role)
    throw inputError('outdated', `import ${number} does not wait for your wallet`)
  const { chainId } = requireBatch(store, number)
  const { signer, messages } = listMessages(store, number, step === 'sign' ? 'initiator' : 'approver')
  const name = `${step}-${number}.json`
  if (step !== 'open') return typedDataRequests(visit, { name, signer, chainId, messages })
  const calls = planOpening(store, number).map(({ call }) => ({ to: call.address, data: encodeFunctionData(call) }))
  const requests = calls.map(call => ({ method: 'eth_sendTransaction', params: [{ from: signer, ...call }] }))
  const file = {
    version: '1.0',
    chainId: `${chainId}`,
    createdAt: Date.parse(visit.at),
    meta: { name: `Import ${number}` },
    transactions: calls.slice(0, 1).map(call => ({ ...call, value: '0' })), // a Safe would join more into one that is too large
  }
  return { name, body: bigintJson(query.has('file') ? file : { signer, chainId: toHex(chainId), requests }) }
}
